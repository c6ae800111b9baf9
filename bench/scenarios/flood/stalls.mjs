// Measures stalls of the machine: sleeps 20 ms at a time, and after SIGTERM prints the longest delay in milliseconds. Other processes hardly delay a
// process that always sleeps, but a host that gives the machine no CPU time does.
const periodMs = 20;
let woken = performance.now();
let worstMs = 0;

setInterval(() => {
  const now = performance.now();
  worstMs = Math.max(worstMs, now - woken - periodMs);
  woken = now;
}, periodMs);

process.on('SIGTERM', () => {
  console.log(Math.round(worstMs));
  process.exit(0);
});
