// Loaded into the server under test, so that a council's legal notice period can pass: its clock runs DAYS_LATER ahead.
// With CLOCK_START, it runs from that moment instead.
const { CLOCK_START, DAYS_LATER } = process.env;
const offset = CLOCK_START ? Date.parse(CLOCK_START) - Date.now() : Number(DAYS_LATER) * 86_400_000;
const RealDate = Date;
const realNow = Date.now;
const now = () => realNow() + offset;
// Assigned, so that a test can still mock it.
RealDate.now = now;

globalThis.Date = new Proxy(RealDate, {
  construct: (target, args, newTarget) =>
    Reflect.construct(target, args.length > 0 ? args : [now()], newTarget),
});
