// Confluent's npm client and serializers, as run.sh calls them. kafkajs carries the records.
// @ts-check
import assert from "node:assert/strict";
import { createRequire } from "node:module";

// Confluent's package is CommonJS, and must share its copy of protobuf-es with this file.
const require = createRequire(import.meta.url);
const { create, createFileRegistry, createMutableRegistry } = require("@bufbuild/protobuf");
const { FieldDescriptorProto_Label: Label, FieldDescriptorProto_Type: Type, FileDescriptorSetSchema } = require("@bufbuild/protobuf/wkt");
const confluent = require("@confluentinc/schemaregistry");
const { Kafka, logLevel } = require("kafkajs");

/** @typedef {Record<string, string>} Fields */

const FIRST = { id: "int" };
const SECOND = { id: "int", note: "string" };
const INCOMPATIBLE = { id: "string" };
const RECORD_COUNT = 3;

const [bootstrap, url, command, format, topic] = process.argv.slice(2);
const subject = `${topic}-value`;
const kafka = new Kafka({ brokers: [bootstrap], logLevel: logLevel.NOTHING });
const VALUE = confluent.SerdeType.VALUE;

/** A new client has empty caches, so it sees the latest version. */
const registry = () => new confluent.SchemaRegistryClient({ baseURLs: [url] });

/** @param {Fields} fields */
const avroSchema = (fields) => ({
  type: "record", name: "Order", namespace: "shop",
  fields: Object.entries(fields).map(([name, type]) => ({ name, type, ...(name === "note" ? { default: "" } : {}) })),
});

/** @param {Fields} fields */
const jsonSchema = (fields) => ({
  title: "Order", type: "object", additionalProperties: false,
  properties: Object.fromEntries(Object.entries(fields).map(([name, type]) => [name, { type: type === "int" ? "integer" : type }])),
});

/**
 * A message in a file that imports another, so that the client registers a reference.
 * @param {Fields} fields
 */
function protobufType(fields) {
  const scalars = Object.entries(fields).map(([name, type], i) =>
    ({ name, jsonName: name, number: i + 1, label: Label.OPTIONAL, type: type === "int" ? Type.INT32 : Type.STRING }));
  const to = { name: "to", jsonName: "to", number: 9, label: Label.OPTIONAL, type: Type.MESSAGE, typeName: ".shop.Address" };
  const common = { package: "shop", syntax: "proto3" };
  return createFileRegistry(create(FileDescriptorSetSchema, {
    file: [
      { ...common, name: "npm/address.proto", messageType: [{ name: "Address" }] },
      { ...common, name: "order.proto", dependency: ["npm/address.proto"], messageType: [{ name: "Order", field: [...scalars, to] }] },
    ],
  })).getMessage("shop.Order");
}

/**
 * @param {Fields} fields
 * @param {object} order
 * @returns {Promise<Buffer>}
 */
async function serialize(fields, order) {
  const client = registry();
  if (format === "protobuf") {
    const type = protobufType(fields);
    const serializer = new confluent.ProtobufSerializer(client, VALUE, { autoRegisterSchemas: true, registry: createMutableRegistry(type) });
    return serializer.serialize(topic, create(type, order));
  }
  const schema = format === "avro" ? avroSchema(fields) : jsonSchema(fields);
  await client.register(subject, { schemaType: format.toUpperCase(), schema: JSON.stringify(schema) });
  const Serializer = format === "avro" ? confluent.AvroSerializer : confluent.JsonSerializer;
  return new Serializer(client, VALUE, { useLatestVersion: true, validate: true }).serialize(topic, order);
}

async function write() {
  const messages = [{ value: await serialize(FIRST, { id: 1 }) }, { value: await serialize(SECOND, { id: 2, note: "größer" }) }];
  const producer = kafka.producer();
  await producer.connect();
  await producer.send({ topic, messages });
  await producer.disconnect();
  await assert.rejects(serialize(INCOMPATIBLE, { id: "x" }), { status: 409 });
  assert.deepEqual(await registry().getAllVersions(subject), [1, 2]);
}

async function read() {
  const Deserializer = { avro: confluent.AvroDeserializer, json: confluent.JsonDeserializer, protobuf: confluent.ProtobufDeserializer }[format];
  const deserializer = new Deserializer(registry(), VALUE, { validate: true });
  const consumer = kafka.consumer({ groupId: `npm-reads-${topic}`, maxWaitTimeInMs: 100 });
  await consumer.connect();
  await consumer.subscribe({ topic, fromBeginning: true });
  /** @type {Buffer[]} */
  const values = [];
  await new Promise((resolve, reject) => {
    const eachMessage = async (/** @type {{message: {value: Buffer}}} */ { message }) => {
      if (values.push(message.value) === RECORD_COUNT) resolve(undefined);
    };
    consumer.run({ eachMessage }).catch(reject);
  });
  await consumer.disconnect();
  for (const value of values) {
    const order = await deserializer.deserialize(topic, value);
    console.log(`${order.id}:${order.note ?? ""}`);
  }
}

await (command === "write" ? write() : read());
