package org.clusterarium.views.lesson;

import java.util.Set;
import org.clusterarium.views.formula.MathMl;
import org.commonmark.node.Node;
import org.commonmark.renderer.NodeRenderer;
import org.commonmark.renderer.html.HtmlRenderer;
import org.commonmark.renderer.html.HtmlWriter;

/** Markdown of lessons as HTML. HTML that an author has written stays text. */
final class ProseHtml {
    private static final HtmlRenderer RENDERER = HtmlRenderer.builder()
            .extensions(LessonReader.EXTENSIONS)
            .escapeHtml(true)
            .sanitizeUrls(true)
            .nodeRendererFactory(context -> new Formulas(context.getWriter()))
            .build();

    private ProseHtml() {}

    static String of(Node markdown) {
        return RENDERER.render(markdown);
    }

    private record Formulas(HtmlWriter html) implements NodeRenderer {
        @Override
        public Set<Class<? extends Node>> getNodeTypes() {
            return Set.of(FormulaNode.class);
        }

        @Override
        public void render(Node node) {
            FormulaNode formula = (FormulaNode) node;
            html.raw(MathMl.of(formula.formula(), formula.isAlone()));
        }
    }
}
