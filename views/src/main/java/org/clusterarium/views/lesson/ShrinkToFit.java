package org.clusterarium.views.lesson;

import javafx.geometry.Orientation;
import javafx.scene.layout.Region;
import javafx.scene.transform.Scale;

/** Shows its content smaller if the content's minimum width does not fit. A formula that is cut off would read as another formula. */
final class ShrinkToFit extends Region {
    private final Region content;
    private final Scale scale = new Scale();

    ShrinkToFit(Region content) {
        this.content = content;
        content.getTransforms().add(scale);
        getChildren().add(content);
        setMinWidth(0);
    }

    /** From 0 to 1; 1 if the width is still unknown. */
    private double factor(double width) {
        return width <= 0 ? 1 : Math.min(1, width / content.minWidth(-1));
    }

    @Override
    public Orientation getContentBias() {
        return Orientation.HORIZONTAL;
    }

    @Override
    public double getBaselineOffset() {
        return content.getBaselineOffset() * factor(Math.min(prefWidth(-1), maxWidth(-1)));
    }

    @Override
    protected double computePrefWidth(double height) {
        return content.prefWidth(-1);
    }

    @Override
    protected double computeMinHeight(double width) {
        return computePrefHeight(width);
    }

    @Override
    protected double computePrefHeight(double width) {
        double factor = factor(width);
        return content.prefHeight(width / factor) * factor;
    }

    @Override
    protected void layoutChildren() {
        double factor = factor(getWidth());
        scale.setX(factor);
        scale.setY(factor);
        content.resizeRelocate(0, 0, getWidth() / factor, getHeight() / factor);
    }
}
