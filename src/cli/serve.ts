import { type AppParts, contextOf, createServedApp } from '#app/app.ts';
import { publicPages } from '#app/public-pages.ts';
import type { Settings } from '#app/settings.ts';
import { recurringTasks } from '#app/tasks.ts';
import { journalHead } from '#journal/public.ts';
import { Scheduler } from '#journal/scheduler/actions.ts';
import { addressIn, inLang } from '#kit/base/i18n.ts';
import { within } from '#kit/base/within.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { smtpMailer } from '#kit/context/mail.ts';
import { mailWarnings } from '#kit/context/mail-settings.ts';
import { nobody } from '#kit/context/viewer.ts';
import { wallClock } from '#kit/dates/clock.ts';
import { databaseAnswers as isAnswering, readOnly } from '#kit/db/database.ts';
import { gatherAssets } from '#kit/http/assets.ts';
import type { Basemap } from '#kit/http/basemap.ts';
import { jobsOf } from '#kit/jobs/job-list.ts';
import { usualVisitorWaitMs } from '#kit/jobs/slow-pages.ts';
import { connectLive, type LiveConnection } from '#kit/live/relay.ts';
import { hideTypedFigures } from '#label/candidature/dossier/figures/upgrade.actions.ts';
import { type NetworkOrder, runNetworkOrder } from '#network/members/orders.actions.ts';
import { createIdentityProvider } from '#people/oidc/provider.gateway.ts';
import { countMail } from '#people/outbox/failures.queries.ts';
import { appointAdministrator, endDemo, issuePersonalLinks } from '#people/sign-in/operator.actions.ts';
import { runTokenOrder, type TokenOrder } from '#people/tokens/operator.actions.ts';
import { foldStoredDistricts } from '#register/actors/actors/districts.actions.ts';
import { restoreKeptValues } from '#register/actors/duplicates/upgrade.actions.ts';
import { suspendMergeAccess } from '#register/for-companies/access/upgrade.actions.ts';
import { hideExposures } from '#register/team-table/exposures/upgrade.actions.ts';
import { startBackups } from '#site/backups/runs.actions.ts';
import { storeViews } from '#site/page-views/actions.ts';
import { followTimeZone } from '#site/public.ts';
import type { ChosenMode } from '#site/restore/rules.ts';
import { issueSetUpLink } from '#site/settings/set-up.actions.ts';
import { fileStoreOf, keyFileOf, onlineRegisterOf } from './adapters.ts';
import { type Handlers, siteUrlOn, startControl } from './control.ts';
import { fileStoreWarning } from './file-store-checks.ts';
import type { FirstStart } from './first-start.ts';
import { healthReadings } from './health-metrics.ts';
import { createHosting, type ServerHosting } from './hosting.ts';
import { createHostingCheck, sayProblem } from './hosting-checks.ts';
import { type HttpServer, startHttpServer } from './http-server.ts';
import { declareInstance, instanceContent } from './instance.ts';
import type { ExitCode, Io } from './io.ts';
import { createLog } from './log.ts';
import { commandWords } from './messages.ts';
import { type Home, oneAtATime } from './open-home.ts';
import { keysContext, prepareSigningKey } from './signing-key.ts';
import { recordLastObligations, startInMode } from './site-mode.ts';
import { startWarmUp } from './warm-up.ts';

/** A person waits in front of a page: three attempts of this many milliseconds at most, where the command line has twice as long. */
const onlinePatience = 4_000;

/** How long a stop waits for interrupted jobs to roll back, and for the forms behind them. */
const jobsStopMs = 10_000;

interface ServeOptions {
  readonly home: Home;
  readonly firstStart: FirstStart;
  readonly basemap: Basemap | null;
  readonly empty: boolean;
  readonly installsExample: boolean;
  readonly administrator: string | null;
  readonly mode: ChosenMode | null;
  readonly untilStopped: () => Promise<void>;
}

/** Installs the example on a first start, then serves until told to stop. */
export async function serve(settings: Settings, io: Io, options: ServeOptions): Promise<ExitCode> {
  const w = inLang(commandWords, io.lang);
  const { home, basemap } = options;
  home.supervised?.allowLastSpace(true);
  const assets = gatherAssets(new URL('../app/client.ts', import.meta.url));
  const storeWarning = await fileStoreWarning(settings, home.source, fileStoreOf(settings), io.lang);
  if (storeWarning) io.err(storeWarning);
  const content = await oneAtATime(home, () => prepare(home, settings, io, options));
  const hosted = await checkHosting(home, settings, io, content === 'example', storeWarning);
  const log = createLog(settings.logLevel, io.err);
  const relay = await connectRelay(home, settings, log);
  const onlineRegister = onlineRegisterOf(settings, onlinePatience);
  const parts: AppParts = {
    database: home.database,
    now: wallClock,
    files: fileStoreOf(settings),
    keyFile: keyFileOf(settings),
    live: relay.live,
    log,
    assets,
    ...(basemap ? { basemap } : {}),
    onlineMaps: settings.onlineMaps,
    ...(onlineRegister ? { onlineRegister } : {}),
    ...(settings.oidc ? { identityProvider: createIdentityProvider(settings.oidc, wallClock, log) } : {}),
    demo: content === 'example' && settings.demo,
    publicDemo: settings.publicDemo,
    smtp: settings.smtpUrl !== null,
    webhookAllow: settings.webhookAllow,
    networkAllow: settings.networkAllow,
    ...hosted,
    example: content === 'example',
    visitorWaitMs: settings.visitorWaitMs ?? usualVisitorWaitMs,
    tokenRateLimit: settings.tokenRateLimit,
    publicUrl: hosted.hosting.address,
  };
  const ctx = operatorContext(parts);
  const stopTimeZone = await followTimeZone(ctx);
  await settleData(ctx, parts, io);
  for (const warning of mailWarnings(settings)) io.err(warning[io.lang]);
  const server = await openPorts(settings, parts, options, io);
  const url = `http://localhost:${server.port}`;
  const publicUrl = settings.publicUrl ?? url;
  const stopControl =
    settings.databaseUrl === null
      ? await startControl(
          settings.dataFolder,
          siteUrlOn(settings.host, server.port),
          commandHandlers(ctx, { ...parts, publicUrl }),
          home.source,
        )
      : null;
  const jobs = [
    startScheduler(settings, { ...parts, publicUrl }, hosted.hosting),
    startWarmUp(parts, server),
  ];
  // Heard from before the address is told: whoever reads it may ask to stop at once.
  const stopped = options.untilStopped();
  io.out(w.serving(url));
  await printEntryLink(ctx, io, publicUrl, options.administrator, content === 'own');
  // Not on standard output, where programs read the address and the entry link.
  if (content === 'example')
    io.err(`  En français : ${publicUrl}\n  In English:   ${publicUrl}${addressIn('en', '/')}`);
  home.supervised?.allowLastSpace(false);
  await stopped;
  io.err(w.stopping);
  home.supervised?.limitStatements(() => io.err(w.statementAbandoned));
  await Promise.all([jobsOf(parts.live).stop(jobsStopMs, server.close()), ...jobs.map((stop) => stop())]);
  await recordLastObligations(ctx, log);
  stopTimeZone();
  await relay.close();
  await stopControl?.();
  await home.close();
  await basemap?.close();
  return 0;
}

function connectRelay({ database }: Home, settings: Settings, log: AppParts['log']): Promise<LiveConnection> {
  const lastWrite = (): Promise<string> => journalHead({ db: readOnly(database) });
  return connectLive(settings.databaseListenUrl ?? settings.databaseUrl, { database, lastWrite, log });
}

/** Logs the problems found at start, and answers the check for later ones. */
async function checkHosting(
  home: Home,
  settings: Settings,
  io: Io,
  isExample: boolean,
  storeWarning: string | null,
): Promise<Pick<AppParts, 'hostingProblems'> & { hosting: ServerHosting }> {
  const ctx = keysContext(home, settings);
  const hosting = createHosting(ctx, settings, home.source, isExample);
  const check = createHostingCheck({ ...ctx, hosting }, settings, isExample);
  for (const problem of await check())
    if (problem.code !== 'file-store' || !storeWarning) io.err(sayProblem(problem, io.lang));
  return { hosting, hostingProblems: check };
}

function operatorContext(parts: AppParts): Ctx {
  return { ...contextOf(parts, nobody), author: { kind: 'system', id: 'command-line', mandateId: null } };
}

function commandHandlers(ctx: Ctx, parts: AppParts): Handlers {
  const { publicUrl } = parts;
  return {
    '/': (email) => issuePersonalLinks(ctx, email, publicUrl),
    '/en': (email) => issuePersonalLinks(ctx, email, publicUrl, 'en'),
    '/token': (order) => runTokenOrder(ctx, JSON.parse(order) as TokenOrder),
    '/network': (order) => runNetworkOrder(ctx, parts, JSON.parse(order) as NetworkOrder),
  };
}

/** Returns how to stop. */
function startScheduler(settings: Settings, parts: AppParts, hosting: ServerHosting): () => Promise<void> {
  const { smtpUrl, timestampUrl } = settings;
  const mailer =
    smtpUrl === null
      ? null
      : smtpMailer(smtpUrl, settings.mailFrom, { publicUrl: settings.publicUrl, oauth: settings.smtpOAuth });
  const tasks = recurringTasks({ ...parts, mailer, timestampUrl });
  const scheduler = new Scheduler(contextOf(parts, nobody), tasks, {
    publicUrl: parts.publicUrl,
    log: parts.log,
    isAlone: settings.databaseUrl === null,
  });
  hosting.scheduler = scheduler;
  scheduler.start();
  return async () => {
    await scheduler.stop();
    mailer?.close();
    const stored = storeViews(publicPages, contextOf(parts, nobody)).catch((error: unknown) =>
      parts.log({ level: 'warn', part: 'page-views', error: String(error) }),
    );
    // A database that does not answer must not delay the stop.
    await within(2000, stored);
  };
}

/** The link of the administrator just appointed, or that of the set-up form of an instance without the example. */
async function printEntryLink(
  ctx: Ctx,
  io: Io,
  publicUrl: string,
  administrator: string | null,
  isOwn: boolean,
): Promise<void> {
  const w = inLang(commandWords, io.lang);
  if (administrator !== null) {
    const token = await appointAdministrator(ctx, {
      email: administrator,
      name: administrator,
    });
    io.out(w.administratorLink(`${publicUrl}/connexion/${token}`));
  } else if (isOwn) {
    const setUp = await issueSetUpLink(ctx);
    if (setUp !== null) io.out(w.setUpLink(publicUrl + addressIn(io.lang, setUp)));
  }
}

/** The site's port, and that of the metrics if there is one. */
async function openPorts(
  settings: Settings,
  parts: AppParts,
  { home, firstStart }: ServeOptions,
  io: Io,
): Promise<HttpServer> {
  const w = inLang(commandWords, io.lang);
  if (parts.publicUrl.startsWith('https:') && settings.trustedProxies.length === 0) io.err(w.proxyNotTrusted);
  const databaseAnswers = (): Promise<boolean> => isAnswering(parts.database);
  let server: HttpServer | null = null;
  const metrics =
    settings.metrics &&
    (await (
      await import('./metrics.ts')
    ).startMetrics(settings.metrics, [
      {
        name: 'totem_database_up',
        help: '1 if the database answers.',
        read: async () => Number(await databaseAnswers()),
      },
      { name: 'totem_live_streams', help: 'Open event streams.', read: () => server?.liveStreams() ?? 0 },
      {
        name: 'totem_mail_waiting',
        help: 'E-mails still to be sent.',
        read: async () => (await countMail(contextOf(parts, nobody))).waiting,
      },
      {
        name: 'totem_mail_failed',
        help: 'E-mails listed at /courriels.',
        read: async () => (await countMail(contextOf(parts, nobody))).failed,
      },
      ...healthReadings(contextOf(parts, nobody), parts),
    ]));
  if (metrics) io.err(w.metrics(metrics.url));
  const site = await startHttpServer(settings, {
    listening: await firstStart.server(),
    appAt: (port) =>
      createServedApp({ ...parts, publicUrl: settings.publicUrl ?? `http://localhost:${port}` }),
    log: parts.log,
    databaseAnswers,
    hostingProblems: parts.hostingProblems,
    isHealthy: () => home.supervised?.isHealthy() ?? true,
    ...(metrics ? { observe: metrics.observe } : {}),
  });
  server = site;
  return { ...site, close: () => site.close().then(() => metrics?.close()) };
}

/** What a start writes before the first request. A repair that fails is logged, and tried again at the next start. */
async function settleData(ctx: Ctx, parts: AppParts, io: Io): Promise<void> {
  await settleDemo(ctx, parts, io);
  for (const repair of [
    foldStoredDistricts,
    restoreKeptValues,
    hideExposures,
    hideTypedFigures,
    suspendMergeAccess,
  ])
    await repair(ctx).catch((error: unknown) =>
      parts.log({ level: 'error', part: 'upgrade', error: String(error) }),
    );
}

/** Says how people get in at this start, and closes the demo's sessions when it is off. */
async function settleDemo(ctx: Ctx, parts: AppParts, io: Io): Promise<void> {
  const w = inLang(commandWords, io.lang);
  if (parts.publicDemo) io.err(parts.demo ? w.demoPublic : w.demoIgnored);
  if (parts.demo) return;
  if (!parts.smtp) io.err(w.noMail);
  if (!parts.example) return;
  if (!parts.smtp) io.err(w.demoOff);
  const invited = await endDemo(ctx);
  if (invited.length > 0) io.err(w.demoGrants(invited.join(', ')));
}

async function prepare(
  home: Home,
  settings: Settings,
  io: Io,
  { empty, installsExample, mode, firstStart }: ServeOptions,
): Promise<'example' | 'own'> {
  const w = inLang(commandWords, io.lang);
  const before = await instanceContent(home.database);
  const content = before ?? (installsExample ? 'example' : 'own');
  if (empty && content === 'example') io.err(w.emptyIgnored);
  if (content === 'example') await installExample(home, settings, io, before === null, firstStart);
  else await prepareSigningKey(home, settings, io);
  firstStart.next('site');
  if (content === 'own' || settings.backup?.folder || settings.backup?.s3)
    await startBackups(keysContext(home, settings));
  if (before === null) await declareInstance(home.database, content, wallClock());
  await startInMode(keysContext(home, settings), settings, io, mode);
  return content;
}

/**
 * Loads what is missing of the example, and answers the rows added. `isAsked` is false at a later start, which must not
 * add the fictitious year to an example that people already use.
 */
export async function installExample(
  home: Home,
  settings: Settings,
  io: Io,
  isAsked: boolean,
  firstStart?: FirstStart,
): Promise<number> {
  const w = inLang(commandWords, io.lang);
  firstStart?.next('example');
  if (isAsked) io.err(w.loadingExample);
  await prepareSigningKey(home, settings, io);
  const author = { kind: 'system', id: 'example', mandateId: null } as const;
  const ctx = { ...keysContext(home, settings), live: silent, author };
  const { loadExample } = await import('#app/example.ts');
  let total = 0;
  await loadExample(ctx, (_part, rows) => {
    total += rows;
  });
  if (isAsked && settings.exampleYear !== false) {
    firstStart?.next('year');
    const { loadExampleYear } = await import('#app/example-year/example.ts');
    total += await loadExampleYear(ctx);
  }
  return total;
}

const silent = {
  publish: () => {},
  subscribe: () => () => {},
  version: () => 0,
  moment: () => 0,
  audience: () => 0,
};
