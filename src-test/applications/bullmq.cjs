// Priorities, a limiter, a delay, retries, a failure, a flow and a schedule.
const { Queue, Worker, QueueEvents, FlowProducer } = require('bullmq');
const connection = { host: '127.0.0.1', port: +process.argv[2] };

(async () => {
  const queue = new Queue('q', { connection }), events = new QueueEvents('q', { connection, lastEventId: '0' }), order = [];
  const result = async added => (await added).waitUntilFinished(events);
  await queue.addBulk([3, 1, 2].map(priority => ({ name: 'ranked', data: { n: priority }, opts: { priority } })));
  const worker = new Worker('q', async job => {
    if (job.name === 'ranked') order.push(job.data.n);
    if (job.name === 'bad' || job.name === 'flaky' && job.attemptsMade < 2) throw Error('refused');
    if (job.name === 'parent') return Object.values(await job.getChildrenValues()).reduce((a, b) => a + b);
    await job.updateProgress(50);
    return job.data.n * 2;
  }, { connection, limiter: { max: 200, duration: 100 } });

  const jobs = await queue.addBulk([...Array(300).keys()].map(n => ({ name: 'double', data: { n, text: 'é😀' } })));
  let sum = 0;
  for (const job of jobs) sum += await result(job);
  const start = Date.now();
  await result(queue.add('late', { n: 1 }, { delay: 500 }));
  const delayed = Date.now() - start >= 500;
  const retried = await result(queue.add('flaky', { n: 4 }, { attempts: 3, backoff: 50 }));
  const failed = await result(queue.add('bad', {})).catch(error => error.message);
  const children = [1, 2].map(n => ({ name: 'child', queueName: 'q', data: { n } }));
  const flow = await result((await new FlowProducer({ connection }).add({ name: 'parent', queueName: 'q', children })).job);
  let repeats = 0;
  const repeated = new Promise(done => worker.on('completed', job => job.name === 'repeat' && ++repeats === 3 && done(repeats)));
  await queue.upsertJobScheduler('often', { every: 200 }, { name: 'repeat', data: { n: 0 } });
  console.log(`order=${order} sum=${sum} delayed=${delayed} retried=${retried} failed=${failed} flow=${flow} repeats=${await repeated}`);
  process.exit(0);
})();
