/** Formulas of lessons: a small part of TeX, drawn in the window and written as MathML for web pages. */
package org.clusterarium.views.formula;
