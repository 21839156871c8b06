package org.clusterarium.views.page;

import javafx.scene.control.TextArea;
import javafx.scene.text.Text;

/** Wrapped text that the user can select and copy. Its height fits its content. */
public final class CopyableText extends TextArea {
    public CopyableText(String text) {
        super(text);
        getStyleClass().add("copyable");
        setEditable(false);
        setWrapText(true);
        setPrefRowCount(1);
        setMinHeight(USE_PREF_SIZE);
        widthProperty().subscribe(width -> fit());
        fontProperty().subscribe(font -> fit());
        textProperty().subscribe(words -> fit());
    }

    private void fit() {
        Text measured = new Text(getText());
        measured.setFont(getFont());
        measured.setWrappingWidth(Math.max(0, getWidth() - getFont().getSize() / 2));
        double height = Math.ceil(measured.getLayoutBounds().getHeight());
        setPrefHeight(height + snappedTopInset() + snappedBottomInset() + 2);
    }
}
