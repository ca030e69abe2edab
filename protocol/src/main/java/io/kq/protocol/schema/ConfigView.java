package io.kq.protocol.schema;

/**
 * The settings of a subject, or the global ones.
 *
 * @param own the settings made at this level
 * @param effective the settings in effect, with every part present
 */
public record ConfigView(SubjectConfig own, SubjectConfig effective) {}
