// @ts-check
// @platformatic/kafka, with the commands that run.sh describes. GROUP_PROTOCOL selects the group protocol.
import { readFileSync } from "node:fs";
import { Consumer, Producer, stringDeserializers, stringSerializers } from "@platformatic/kafka";

const [bootstrap, command, topic, ...rest] = process.argv.slice(2);
const connection = { clientId: "platformatic", bootstrapBrokers: bootstrap.split(","), ...security(process.env.LOGIN) };

/** @param {string | undefined} login */
function security(login) {
  if (!login) return {};
  const read = (/** @type {string} */ name) => readFileSync(`${process.env.CERTS}/${name}`, "utf8");
  const ca = read("ca.pem");
  if (login === "certificate") return { tls: { ca, cert: read("client-alice.pem"), key: read("client-alice.key") } };
  const credentials =
    login === "OAUTHBEARER" ? { token: read("token-alice.jwt").trim() } : { username: "alice", password: "secret" };
  const mechanism = /** @type {import("@platformatic/kafka").SASLMechanismValue} */ (login);
  return { tls: { ca }, sasl: { mechanism, ...credentials } };
}

/** @param {string} codec */
async function produce(codec) {
  const messages = readFileSync(0, "utf8")
    .split("\n")
    .filter((line) => line !== "")
    .map((line) => line.split("\t"))
    .map(([key, value]) => ({ topic, key, value: value === "NULL" ? undefined : value, headers: { origin: "test" } }));
  const producer = new Producer({ ...connection, serializers: stringSerializers, idempotent: true, autocreateTopics: true });
  const compression = /** @type {import("@platformatic/kafka").CompressionAlgorithmValue} */ (codec);
  await producer.send({ messages, compression });
  await producer.close();
}

/**
 * @param {string} groupId
 * @param {number} count
 */
async function consume(groupId, count) {
  const groupProtocol = process.env.GROUP_PROTOCOL === "consumer" ? "consumer" : "classic";
  const consumer = new Consumer({ ...connection, deserializers: stringDeserializers, groupId, groupProtocol });
  // Closing drops an automatic commit that waits behind another, so the last records are committed here.
  const stream = await consumer.consume({ topics: [topic], mode: "committed", fallbackMode: "earliest", autocommit: false });
  /** @type {Map<number, { commit: () => void | Promise<void> }>} */
  const lastByPartition = new Map();
  let left = count;
  await new Promise((done, failed) => {
    stream.on("error", failed);
    stream.on("data", (message) => {
      const position = `CreateTime:${message.timestamp}\tPartition:${message.partition}\tOffset:${message.offset}`;
      const headers = [...message.headers].map(([name, value]) => `${name}:${value}`);
      console.log(`${position}\t${headers}\t${message.key}\t${message.value ?? "NULL"}`);
      lastByPartition.set(message.partition, message);
      if (--left === 0) done(undefined);
    });
  });
  await Promise.all([...lastByPartition.values()].map((message) => message.commit()));
  await consumer.close(true);
}

/** @type {Record<string, () => Promise<void>>} */
const commands = { produce: () => produce(rest[0]), consume: () => consume(rest[0], Number(rest[1])) };
await commands[command]();
