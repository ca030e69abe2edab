"""Confluent's Python client and serializers, as run.sh calls them."""

import json
import sys
from collections.abc import Callable
from typing import Any

from confluent_kafka import OFFSET_BEGINNING, Consumer, Producer, TopicPartition
from confluent_kafka.schema_registry import SchemaRegistryClient
from confluent_kafka.schema_registry.avro import AvroDeserializer, AvroSerializer
from confluent_kafka.schema_registry.error import SchemaRegistryError
from confluent_kafka.schema_registry.json_schema import JSONDeserializer, JSONSerializer
from confluent_kafka.schema_registry.protobuf import (
    ProtobufDeserializer,
    ProtobufSerializer,
)
from confluent_kafka.serialization import MessageField, SerializationContext
from google.protobuf import descriptor_pb2, descriptor_pool, message_factory

Fields = dict[str, str]
Order = dict[str, Any]

FIRST: Fields = {"id": "int"}
SECOND: Fields = {"id": "int", "note": "string"}
INCOMPATIBLE: Fields = {"id": "string"}
RECORD_COUNT = 3


def avro_schema(fields: Fields) -> str:
    defaults = {"note": {"default": ""}}
    members = [{"name": name, "type": kind, **defaults.get(name, {})} for name, kind in fields.items()]
    return json.dumps({"type": "record", "name": "Order", "namespace": "shop", "fields": members})


def json_schema(fields: Fields) -> str:
    properties = {name: {"type": "integer" if kind == "int" else kind} for name, kind in fields.items()}
    return json.dumps({"title": "Order", "type": "object", "properties": properties, "additionalProperties": False})


def protobuf_class(fields: Fields) -> Any:
    """A message in a file that imports another, so that the client registers a reference."""
    field = descriptor_pb2.FieldDescriptorProto
    address = descriptor_pb2.FileDescriptorProto(name="python/address.proto", package="shop", syntax="proto3")
    address.message_type.add(name="Address")
    file = descriptor_pb2.FileDescriptorProto(name="order.proto", package="shop", syntax="proto3", dependency=[address.name])
    order = file.message_type.add(name="Order")
    for number, (name, kind) in enumerate(fields.items(), 1):
        scalar = field.TYPE_INT32 if kind == "int" else field.TYPE_STRING
        order.field.add(name=name, number=number, type=scalar, label=field.LABEL_OPTIONAL)
    order.field.add(name="to", number=9, type=field.TYPE_MESSAGE, type_name=".shop.Address", label=field.LABEL_OPTIONAL)
    pool = descriptor_pool.DescriptorPool()
    pool.AddSerializedFile(address.SerializeToString())
    pool.AddSerializedFile(file.SerializeToString())
    return message_factory.GetMessageClass(pool.FindMessageTypeByName("shop.Order"))


def serialize(registry: SchemaRegistryClient, kind: str, fields: Fields, order: Order, context: SerializationContext) -> Any:
    if kind == "avro":
        return AvroSerializer(registry, avro_schema(fields))(order, context)
    if kind == "json":
        return JSONSerializer(json_schema(fields), registry)(order, context)
    message = protobuf_class(fields)
    return ProtobufSerializer(message, registry)(message(**order), context)


def deserializer(registry: SchemaRegistryClient, kind: str, context: SerializationContext) -> Callable[[bytes], Order]:
    if kind == "avro":
        return lambda value: AvroDeserializer(registry, avro_schema(SECOND))(value, context)
    if kind == "json":
        return lambda value: JSONDeserializer(json_schema(SECOND), schema_registry_client=registry)(value, context)
    read = ProtobufDeserializer(protobuf_class(SECOND), schema_registry_client=registry)
    return lambda value: {field.name: content for field, content in read(value, context).ListFields()}


def write(bootstrap: str, registry: SchemaRegistryClient, kind: str, context: SerializationContext) -> None:
    errors: list[object] = []
    producer = Producer({"bootstrap.servers": bootstrap})
    for fields, order in ((FIRST, {"id": 1}), (SECOND, {"id": 2, "note": "größer"})):
        value = serialize(registry, kind, fields, order, context)
        producer.produce(context.topic, value, on_delivery=lambda error, _: errors.append(error))
    assert producer.flush(60) == 0 and errors == [None, None], errors
    try:
        serialize(registry, kind, INCOMPATIBLE, {"id": "x"}, context)
    except SchemaRegistryError as error:
        assert error.http_status_code == 409, error
    else:
        raise AssertionError("an incompatible schema was registered")
    assert registry.get_versions(f"{context.topic}-value") == [1, 2]


def read(bootstrap: str, registry: SchemaRegistryClient, kind: str, context: SerializationContext) -> None:
    decode = deserializer(registry, kind, context)
    consumer = Consumer({"bootstrap.servers": bootstrap, "group.id": "python", "enable.auto.commit": False})
    consumer.assign([TopicPartition(context.topic, 0, OFFSET_BEGINNING)])
    for message in consumer.consume(RECORD_COUNT, 60):
        assert message.error() is None, message.error()
        order = decode(message.value())
        print(f"{order['id']}:{order.get('note', '')}")
    consumer.close()


if __name__ == "__main__":
    servers, url, command, schema_type, topic = sys.argv[1:]
    {"write": write, "read": read}[command](
        servers, SchemaRegistryClient({"url": url}), schema_type, SerializationContext(topic, MessageField.VALUE)
    )
