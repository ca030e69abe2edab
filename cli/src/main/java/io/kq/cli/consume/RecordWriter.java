package io.kq.cli.consume;

import io.kq.cli.shell.Terminal;
import io.kq.client.ConsumerRecord;

/** Writes records to standard output in one of the ways that can be asked for. One thread. */
interface RecordWriter {

    /** Before the first record. */
    default void begin(Terminal terminal) {}

    /** Of the next record, if it comes from a share group. */
    default void setDeliveryCount(int count) {}

    void write(Terminal terminal, ConsumerRecord record);

    /** The same for a record whose key or value has been replaced with JSON text. */
    default void writeDecoded(
            Terminal terminal, ConsumerRecord record, boolean keyIsJson, boolean valueIsJson) {
        write(terminal, record);
    }

    /** After the last record, also when there was none. */
    default void end(Terminal terminal) {}
}
