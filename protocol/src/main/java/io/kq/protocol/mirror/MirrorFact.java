package io.kq.protocol.mirror;

/**
 * One metadata entry about mirrors. It replaces the earlier entry for the same mirror, topic or
 * note.
 */
public sealed interface MirrorFact permits MirrorLink, MirroredTopic, MirrorNote {}
