// Creates a topic, writes records with keys, reads them back, is refused: with nothing but the .proto files.
//
// Usage: node first-steps.js HOST:PORT TOPIC        (npm ci before the first time)
import { randomUUID } from 'node:crypto';
import { setTimeout as pause } from 'node:timers/promises';
import { ask, connect, facts, reason, run } from './kq.js';
import { partitionOf } from './partitioner.js';

const TRUCKS = 5;
const POSITIONS = 20;
const [address, topic] = process.argv.slice(2);

/** One long poll for one partition. */
const fetchOnce = (log, partition, offset, maxWaitMs) =>
  ask(log, 'FetchOnce', { maxWaitMs, subscriptions: [{ subscriptionId: 1, topic, partition, offset }] });

/** A topic is there at once, its leaders a moment later. Who does not ask sends again what is `retriable`. */
async function awaitLeader(log, partition) {
  for (;;) {
    const error = (await fetchOnce(log, partition, 0, 0)).data[0]?.error;
    if (!error) return;
    if (!error.retriable) throw new Error(error.message);
    await pause(50);
  }
}

/** A stream of requests, a stream of answers: one result for each batch. */
function produce(log, partitions) {
  const stream = log.Produce();
  for (let number = 0; number < POSITIONS; number++) {
    for (let truck = 0; truck < TRUCKS; truck++) {
      const key = `truck_${truck}`;
      const value = Buffer.from(`${(12.9 + number / 100).toFixed(2)},77.6`);
      const plain = { records: [{ key: Buffer.from(key), value }] };
      stream.write({ batches: [{ topic, partition: partitionOf(key, partitions), acks: 'ACKS_ALL', plain }] });
    }
  }
  stream.end();
  return new Promise((resolve, reject) => {
    let acknowledged = 0;
    stream.on('data', ({ results }) => {
      const refused = results.find(result => result.error);
      if (refused) reject(new Error(`not written: ${refused.error.message}`));
      acknowledged += results.length;
    });
    stream.on('error', reject);
    stream.on('end', () => resolve(acknowledged));
  });
}

/** Long polls from offset 0 to the high watermark of each partition; what was read, by key. */
async function readAll(log, partitions) {
  const byKey = new Map();
  for (let partition = 0; partition < partitions; partition++) {
    for (let offset = 0, end = 1; offset < end; ) {
      const [data] = (await fetchOnce(log, partition, offset, 500)).data;
      if (!data) break;
      if (data.error) throw new Error(`not read: ${data.error.message}`);
      for (const { key, value } of data.plain.records) {
        byKey.set(`${key}`, [...(byKey.get(`${key}`) ?? []), `${value}`]);
      }
      [offset, end] = [data.nextOffset, data.highWatermark];
    }
  }
  return byKey;
}

/** A refusal says what was wrong and often what was meant. */
async function misspell(topics) {
  try {
    await ask(topics, 'GetTopic', { name: `${topic}x` });
  } catch (error) {
    console.log(`${error.details} [${reason(error)}] Did you mean ${facts(error).suggestion}?`);
  }
}

await run(async () => {
  if (!topic) throw new Error('usage: node first-steps.js HOST:PORT TOPIC');
  const { topics, log } = connect(address);
  const request = { requestId: randomUUID(), name: topic, partitionCount: 3 };
  const partitions = (await ask(topics, 'CreateTopic', request)).topic.partitions.length;
  console.log(`created ${topic} with ${partitions} partitions`);
  for (let partition = 0; partition < partitions; partition++) await awaitLeader(log, partition);

  const written = await produce(log, partitions);
  console.log(`acknowledged ${written}`);
  const byKey = await readAll(log, partitions);
  const read = [...byKey.values()].flat().length;
  const inOrder = [...byKey.values()].every(values => `${values}` === `${[...values].sort()}`);
  console.log(`read back ${read} records of ${byKey.size} trucks, each in order: ${inOrder}`);
  if (read !== written || byKey.size !== TRUCKS || !inOrder) throw new Error('what was read is not what was written');
  await misspell(topics);
});
