@echo off
rem The command of the installed program. It calls java.exe, because Ctrl-C kills jpackage's launcher before the program can stop safely (JDK-8365790).
rem It has a folder of its own: beside Clusterarium.exe, Windows would prefer that file, which has no console.
setlocal DisableDelayedExpansion
set "image=%~dp0.."
rem All launchers have this rule: see short.options, long.options and bulk.options.
set "work=long"
for %%c in (cluster sentinel incident help version completion) do if "%~1"=="%%c" set "work=short"
for %%c in (backup restore import) do if "%~1 %~2"=="cluster %%c" set "work=bulk"
for %%c in (keys migrate) do if "%~1"=="%%c" set "work=bulk"
if "%~1 %~2"=="sim run" set "work=bulk"
"%image%\runtime\bin\java.exe" "@%image%\app\java.options" "@%image%\app\%work%.options" "-XX:AOTCache=%image%\app\clusterarium.aot" %CLUSTERARIUM_OPTS% --module org.clusterarium.app/org.clusterarium.app.cli.Main %*
exit /b %ERRORLEVEL%
