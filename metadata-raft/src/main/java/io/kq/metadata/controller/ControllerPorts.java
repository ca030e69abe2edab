package io.kq.metadata.controller;

import io.kq.metadata.controller.BrokerSessions.BrokerProbe;
import io.kq.metadata.image.MetadataImage;
import io.kq.runtime.Clock;
import io.kq.runtime.EventLoop;
import io.kq.runtime.RandomSource;
import io.kq.runtime.heap.StoreHeap;
import java.util.OptionalLong;
import java.util.function.Supplier;

/**
 * The controller's dependencies, which simulations replace.
 *
 * @param committedImage supplies the image with every entry that this node has applied
 * @param readyTerm supplies the term in which this node leads and has applied its first entry, or
 *     empty if it does not lead. Any thread may call it.
 */
public record ControllerPorts(
        EventLoop loop,
        Clock clock,
        RandomSource random,
        RecordLog log,
        Supplier<MetadataImage> committedImage,
        Supplier<OptionalLong> readyTerm,
        BrokerProbe probe,
        ReplicaProbe replicaProbe,
        StoreHeap storeHeap) {}
