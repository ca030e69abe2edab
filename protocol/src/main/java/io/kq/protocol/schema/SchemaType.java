package io.kq.protocol.schema;

/** The format of a schema. */
public enum SchemaType {
    AVRO,
    PROTOBUF,
    /** JSON Schema. */
    JSON,
    /** Only in responses: a value of a later version. */
    UNKNOWN
}
