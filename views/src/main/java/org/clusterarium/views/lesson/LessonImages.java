package org.clusterarium.views.lesson;

import java.io.IOException;
import org.clusterarium.model.text.InputLimit;

/** Port to the folder of a lesson, from which its images are read. */
@FunctionalInterface
public interface LessonImages {
    /** The most bytes of one image, and of all images of a lesson together. */
    int MAX_BYTES = Math.toIntExact(InputLimit.LESSON_IMAGES.bytes());

    /** The images of a lesson that was not loaded from a file: there are none. */
    LessonImages NONE = name -> {
        throw new IOException("this lesson has no folder");
    };

    /**
     * Reads a file, but at most {@link #MAX_BYTES} plus one byte, so that the caller can detect an oversized one.
     *
     * @param name untrusted; relative to the folder of the lesson
     * @throws IOException with the reason, if it is not in that folder or cannot be read
     */
    byte[] read(String name) throws IOException;
}
