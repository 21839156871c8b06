"""Writes the results of "measure" into the document, behind its marker. Arguments: the folder of the results, and the document."""
import json
import pathlib
import sys

MARKER = "<!-- From here on the page is written by src-test/clients/measure. -->\n"
CLIENTS = ["jedis", "lettuce", "spring", "redisson", "node-redis", "ioredis", "glide", "redis-py", "phpredis"]
SHAPES = {"cluster": "Cluster", "sentinel": "Sentinel"}
SETTINGS = {"default": "default settings", "tuned": "the settings above"}
results, document = map(pathlib.Path, sys.argv[1:])


def cell(fault):
    if fault is None:
        return "not measured"
    seconds = f"{fault['outageMillis'] / 1000:.1f}" if fault["outageMillis"] else "0"
    text = {"RECOVERED": seconds, "LATE": "**late**", "STUCK": "**stuck**", "ENDED": "**ended**"}[fault["verdict"]]
    return text + (f" ({fault['lost']})" if fault["lost"] else "")


def row(cells):
    return "| " + " | ".join(cells) + " |\n"


def table(shape, settings):
    columns = {}
    for client in CLIENTS:
        run = results / f"{client}-{shape}-{settings}"
        if (run / "report.json").exists():
            report = json.loads((run / "report.json").read_text())
            columns[(run / "title").read_text().strip()] = {fault["fault"]: fault for fault in report["faults"]}
    if not columns:
        return ""
    text = f"\n## {SHAPES[shape]} with {SETTINGS[settings]}\n\nServers: {report['servers']}.\n\n"
    text += row(["fault", *columns]) + "|---" * (len(columns) + 1) + "|\n"
    for name in max(columns.values(), key=len):
        text += row([f"`{name}`", *(cell(faults.get(name)) for faults in columns.values())])
    return text


tables = [table(shape, settings) for shape in SHAPES for settings in SETTINGS]
document.write_text(document.read_text().split(MARKER)[0] + MARKER + "".join(tables))
