package org.clusterarium.views.lesson;

import java.util.Optional;
import javafx.beans.property.ObjectProperty;
import org.clusterarium.model.lesson.PictureChoice;

/** Lets the open page of a lesson choose the picture. The teacher may choose another one, which stays until the page is turned. */
public final class LessonPicture {
    private final LessonViewModel lesson;
    private final ObjectProperty<PictureChoice> picture;
    private Optional<OpenPage> applied = Optional.empty();

    private record OpenPage(int index, PictureChoice picture) {}

    private LessonPicture(LessonViewModel lesson, ObjectProperty<PictureChoice> picture) {
        this.lesson = lesson;
        this.picture = picture;
    }

    /** Sets the picture from now on. It is the default one when the lesson ends, and while another deployment is shown. */
    public static void bind(LessonViewModel lesson, ObjectProperty<PictureChoice> picture) {
        LessonPicture binding = new LessonPicture(lesson, picture);
        lesson.revision().addListener((_, _, _) -> binding.update());
        lesson.isBeside().addListener((_, _, _) -> binding.update());
    }

    private void update() {
        Optional<OpenPage> open = lesson.lesson()
                .get()
                .filter(_ -> lesson.isBeside().get())
                .map(_ -> new OpenPage(lesson.page().get(), lesson.current().picture()));
        if (!open.equals(applied)) {
            applied = open;
            picture.set(open.map(OpenPage::picture).orElse(PictureChoice.DEFAULT));
        }
    }
}
