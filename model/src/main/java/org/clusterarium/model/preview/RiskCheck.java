package org.clusterarium.model.preview;

/** What a preview can examine. A preview names only the checks that apply to its plan. */
public enum RiskCheck {
    SLOT_OWNERS,
    PLACEMENT,
    REQUIRED_REPLICAS,
    MEMORY,
    FORMATS,
    KEY_SIZES,
    LAG,
    SETTINGS,
    UNDO
}
