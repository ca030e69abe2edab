package io.kq.protocol.schema;

/**
 * The settings of a subject, or the global ones.
 *
 * @param own what is set at this level
 * @param effective what applies; every part is present
 */
public record ConfigView(SubjectConfig own, SubjectConfig effective) {}
