import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { logLevels, type Settings } from '#app/settings.ts';
import type { Lang } from '#kit/base/i18n.ts';
import { defaultSender, readMailOAuth } from '#kit/context/mail-settings.ts';
import { isPartialDate } from '#kit/dates/partial-date.ts';
import { bucketAddress } from '#kit/files/s3-place.ts';
import { isProxyRange } from '#kit/http/client-address.ts';
import { readOnlineMaps } from '#kit/http/online-maps.ts';
import { isLoopback, isLoopbackUrl } from '#people/core/demo.rules.ts';
import { readOidcSettings } from '#people/oidc/provider.rules.ts';
import { readDatasetAddresses } from '#sirene/online/datasets.rules.ts';
import { rechercheEntreprisesBase } from '#sirene/online/recherche-entreprises.gateway.ts';
import type { FundingCall } from './commands/funding-export.ts';
import type { DiffCall } from './commands/register-diff.ts';
import type { LookupCall } from './commands/register-lookup.ts';
import type { RestoreCall } from './commands/restore.ts';
import type { BundleCall } from './commands/verify-bundle.ts';
import { serverUrlOf } from './database-url.ts';

/** One call of the command line, read and checked: what is wrong with it is kept in `faults`, all at once. */
export interface Call {
  readonly words: readonly string[];
  readonly lang: Lang;
  readonly json: boolean;
  readonly help: boolean;
  /** `--empty` or its variable was given. */
  readonly empty: boolean;
  /** At a first start. */
  readonly installsExample: boolean;
  readonly out: string;
  /** `--out` without its default. */
  readonly backupFile: string | null;
  /** The published file of votes to count again, « - » for standard input; null: the journal is what is verified. */
  readonly sitting: string | null;
  /** The saved checkpoint that `verify` checks, « - » for standard input. */
  readonly checkpoint: string | null;
  readonly bundle: BundleCall;
  readonly restore: RestoreCall;
  /** The files of `register match`; null where none was named. */
  readonly match: {
    readonly against: string | null;
    readonly queries: string | null;
    readonly out: string | null;
  };
  /** The file of `register contours`, and what is said of it. */
  readonly contours: {
    readonly file: string | null;
    readonly source: string | null;
    readonly date: string | null;
    readonly licence: string | null;
  };
  /** The files of `register import`, and what is said of them; null where nothing was. */
  readonly stock: StockCall;
  /** Who `register lookup` looks for. */
  readonly lookup: LookupCall;
  /** The files that `register diff` compares. */
  readonly diff: DiffCall;
  readonly funding: FundingCall;
  /** The slug of a label, for `network add`. */
  readonly label: string | null;
  /** The options of `token create`, as typed. */
  readonly token: Readonly<Record<'scope' | 'name' | 'days', string | null>>;
  /** Who becomes administrator at this start; null for nobody new. */
  readonly administrator: string | null;
  readonly settings: Settings;
  readonly faults: readonly string[];
}

/** What `register import` is asked. */
export interface StockCall {
  readonly legalUnits: string | null;
  readonly establishments: string | null;
  /** The day of the edition, YYYY-MM-DD. */
  readonly published: string | null;
  readonly title: string | null;
  /** Why natural persons are to be kept. */
  readonly personsReason: string | null;
  /** Every `--department` and `--perimeter`, as typed. */
  readonly perimeter: readonly string[];
  readonly replace: boolean;
}

type Environment = Readonly<Record<string, string | undefined>>;

const options = {
  port: { type: 'string' },
  host: { type: 'string' },
  data: { type: 'string' },
  out: { type: 'string' },
  administrator: { type: 'string' },
  sitting: { type: 'string' },
  checkpoint: { type: 'string' },
  against: { type: 'string' },
  bundle: { type: 'string' },
  issuer: { type: 'string' },
  act: { type: 'string' },
  dossier: { type: 'string' },
  queries: { type: 'string' },
  name: { type: 'string' },
  commune: { type: 'string' },
  website: { type: 'string' },
  before: { type: 'string' },
  after: { type: 'string' },
  key: { type: 'string' },
  source: { type: 'string' },
  date: { type: 'string' },
  licence: { type: 'string' },
  'legal-units': { type: 'string' },
  establishments: { type: 'string' },
  published: { type: 'string' },
  title: { type: 'string' },
  'natural-persons': { type: 'string' },
  department: { type: 'string', multiple: true },
  perimeter: { type: 'string', multiple: true },
  replace: { type: 'boolean' },
  format: { type: 'string' },
  books: { type: 'string' },
  year: { type: 'string' },
  scope: { type: 'string' },
  days: { type: 'string' },
  label: { type: 'string' },
  identity: { type: 'string' },
  as: { type: 'string' },
  obligations: { type: 'string' },
  'from-bucket': { type: 'boolean' },
  all: { type: 'boolean' },
  lang: { type: 'string' },
  demo: { type: 'boolean' },
  empty: { type: 'boolean' },
  'temporary-disk': { type: 'boolean' },
  'behind-proxy': { type: 'boolean' },
  json: { type: 'boolean' },
  help: { type: 'boolean', short: 'h' },
} as const;

/** Reads the words and options of a call, and the settings from the environment. Pure: the environment is an argument. */
export function readCall(args: readonly string[], env: Environment): Call {
  const { values, positionals, tokens } = parseArgs({
    args: [...args],
    options,
    allowPositionals: true,
    strict: false,
    tokens: true,
  });
  const faults = tokens.flatMap((one) =>
    one.kind === 'option' && !(one.name in options) ? one.rawName : [],
  );
  const text = (name: keyof typeof options): string | null => {
    const value = values[name];
    if (typeof value === 'string') return value;
    if (value === true && options[name].type === 'string') faults.push(`--${name}`);
    return null;
  };
  const port = Number(text('port') ?? env['PORT'] ?? '3000');
  if (!Number.isInteger(port) || port < 0 || port > 65535)
    faults.push(`--port ${text('port') ?? env['PORT']}`);
  const [lang, out] = [text('lang'), text('out')];
  if (lang !== null && lang !== 'fr' && lang !== 'en') faults.push(`--lang ${lang}`);
  const administrator = text('administrator')?.trim().toLowerCase() ?? null;
  if (administrator !== null && !/^[^@\s]+@[^@\s]+$/.test(administrator))
    faults.push(`--administrator ${administrator}`);
  const stock = {
    legalUnits: text('legal-units'),
    establishments: text('establishments'),
    published: text('published'),
    title: text('title'),
    personsReason: text('natural-persons')?.trim() || null,
    perimeter: [values['department'] ?? [], values['perimeter'] ?? []]
      .flat()
      .map((one) => (typeof one === 'string' ? one : '?')),
    replace: values['replace'] === true,
  };
  if (stock.published !== null && !isDay(stock.published)) faults.push(`--published ${stock.published}`);
  const all = values['all'] === true;
  const host = text('host') ?? env['HOST'] ?? 'localhost';
  return {
    words: positionals,
    lang: lang === 'en' || lang === 'fr' ? lang : languageOf(env),
    json: values['json'] === true,
    help: values['help'] === true,
    ...contentOf(env, host, values, faults),
    out: out ?? './export',
    backupFile: out,
    restore: restoreOf(text, values['from-bucket'] === true, faults),
    ...verifiedFiles(text),
    match: { against: text('against'), queries: text('queries'), out },
    contours: contoursOf(positionals[2] ?? null, text),
    stock,
    lookup: { name: text('name'), commune: text('commune'), website: text('website') },
    diff: { before: text('before'), after: text('after'), key: text('key'), out },
    funding: { format: text('format'), books: text('books'), year: text('year'), all, out },
    label: text('label'),
    token: { scope: text('scope'), name: text('name'), days: text('days') },
    administrator,
    faults,
    settings: {
      port,
      host,
      ...storageOf(env, text('data')),
      temporaryDisk: values['temporary-disk'] === true,
      exampleYear: readSwitch('TOTEM_EXAMPLE_YEAR', env['TOTEM_EXAMPLE_YEAR'], faults) ?? true,
      ...exposureOf(env, host, values['demo'] === true),
      basemap: env['TOTEM_BASEMAP'] ? resolve(env['TOTEM_BASEMAP']) : null,
      smtpOAuth: readMailOAuth(env, faults),
      trustedProxies: trustedProxiesOf(env, host, values['behind-proxy'] === true, faults),
      ...operationOf(env, faults),
      ...bucketsOf(env, faults),
      oidc: readOidcSettings(env, faults),
      onlineRegister: onlineRegisterOf(env, faults),
    },
  };
}

function restoreOf(
  text: (name: keyof typeof options) => string | null,
  fromBucket: boolean,
  faults: string[],
): RestoreCall {
  const given = text('as');
  const mode = given === 'live' || given === 'copy' ? given : null;
  if (given !== mode) faults.push(`--as ${given} (live, copy)`);
  return { identity: text('identity'), fromBucket, mode, obligations: text('obligations') };
}

function contoursOf(
  file: string | null,
  text: (name: keyof typeof options) => string | null,
): Call['contours'] {
  return { file, source: text('source'), date: text('date'), licence: text('licence') };
}

function verifiedFiles(
  text: (name: keyof typeof options) => string | null,
): Pick<Call, 'sitting' | 'checkpoint' | 'bundle'> {
  const bundle = {
    bundle: text('bundle'),
    issuer: text('issuer'),
    act: text('act'),
    dossier: text('dossier'),
  };
  return { sitting: text('sitting'), checkpoint: text('checkpoint'), bundle };
}

/** Null when the variable is blank, or wrong. */
function readSwitch(name: string, given: string | undefined, faults: string[]): boolean | null {
  const value = given?.trim() ?? '';
  if (/^(true|1|on|yes)$/i.test(value)) return true;
  if (/^(false|0|off|no)$/i.test(value)) return false;
  if (value !== '') faults.push(`${name} ${value} (true, false)`);
  return null;
}

function storageOf(
  env: Environment,
  data: string | null,
): Pick<Settings, 'dataFolder' | 'keyFile' | 'signingKey' | 'databaseUrl' | 'databaseListenUrl'> {
  const dataFolder = resolve(data ?? env['TOTEM_DATA'] ?? './data');
  const databaseUrl = serverUrlOf(env, env['DATABASE_URL']);
  return {
    dataFolder,
    keyFile: resolve(env['TOTEM_KEY_FILE'] || resolve(dataFolder, 'signing-keys.json')),
    signingKey: env['TOTEM_SIGNING_KEY']?.trim() || undefined,
    databaseUrl,
    databaseListenUrl: databaseUrl && serverUrlOf(env, env['DATABASE_LISTEN_URL']),
  };
}

function exposureOf(
  env: Environment,
  host: string,
  publicDemo: boolean,
): Pick<Settings, 'publicUrl' | 'smtpUrl' | 'mailFrom' | 'demo' | 'publicDemo'> {
  const smtpUrl = env['SMTP_URL'] || null;
  const publicUrl = env['PUBLIC_URL']?.replace(/\/+$/, '') || null;
  const mailFrom = env['MAIL_FROM'] || defaultSender(env['PUBLIC_URL'] || null);
  const demo = smtpUrl === null && (isLocalSite(env, host) || publicDemo);
  return { publicUrl, smtpUrl, mailFrom, publicDemo, demo };
}

function isLocalSite(env: Environment, host: string): boolean {
  return isLoopback(host) && (!env['PUBLIC_URL'] || isLoopbackUrl(env['PUBLIC_URL']));
}

/** The example cannot be removed, so a site that others can reach, or that has a database server, gets it only on request. */
function contentOf(
  env: Environment,
  host: string,
  given: Readonly<Record<string, unknown>>,
  faults: string[],
): Pick<Call, 'empty' | 'installsExample'> {
  const variable = readSwitch('TOTEM_EMPTY', env['TOTEM_EMPTY'], faults);
  const empty = variable === true || given['empty'] === true;
  const isTrial = isLocalSite(env, host) && !env['DATABASE_URL'];
  return { empty, installsExample: !empty && (isTrial || given['demo'] === true || variable === false) };
}

/** Only a program on this machine reaches a loopback address, so what it says of a visitor is believed. */
function trustedProxiesOf(
  env: Environment,
  host: string,
  isBehindProxy: boolean,
  faults: string[],
): string[] {
  const named = (env['TRUSTED_PROXIES'] ?? '').split(/[\s,]+/).filter(Boolean);
  for (const range of named) if (!isProxyRange(range)) faults.push(`TRUSTED_PROXIES ${range}`);
  if (named.length > 0) return named;
  if (isBehindProxy) return ['loopback', 'uniquelocal'];
  return isLoopback(host) ? ['loopback'] : [];
}

function operationOf(
  env: Environment,
  faults: string[],
): Pick<
  Settings,
  | 'webhookAllow'
  | 'networkAllow'
  | 'metrics'
  | 'logLevel'
  | 'timestampUrl'
  | 'onlineMaps'
  | 'onlineDatasets'
  | 'tokenRateLimit'
  | 'mailLimits'
  | 'visitorWaitMs'
> {
  const webhookAllow = (env['TOTEM_WEBHOOK_ALLOW'] ?? '').split(/[\s,]+/).filter(Boolean);
  for (const range of webhookAllow) if (!isProxyRange(range)) faults.push(`TOTEM_WEBHOOK_ALLOW ${range}`);
  const networkAllow = (env['TOTEM_NETWORK_ALLOW'] ?? '').split(/[\s,]+/).filter(Boolean);
  for (const range of networkAllow) if (!isProxyRange(range)) faults.push(`TOTEM_NETWORK_ALLOW ${range}`);
  const port = env['METRICS_PORT'] || null;
  if (port !== null && (!/^\d+$/.test(port) || Number(port) > 65535)) faults.push(`METRICS_PORT ${port}`);
  const level = env['TOTEM_LOG'] || 'warn';
  const logLevel = logLevels.find((one) => one === level);
  if (!logLevel) faults.push(`TOTEM_LOG ${level}`);
  const timestampUrl = env['TOTEM_TIMESTAMP_URL'] || null;
  if (timestampUrl && !(/^https?:/.test(timestampUrl) && URL.canParse(timestampUrl)))
    faults.push('TOTEM_TIMESTAMP_URL');
  const wait = env['TOTEM_VISITOR_WAIT_MS'] || null;
  if (wait !== null && !/^\d{1,6}$/.test(wait)) faults.push(`TOTEM_VISITOR_WAIT_MS ${wait}`);
  const rate = env['TOTEM_API_RATE_LIMIT'] || null;
  if (rate !== null && !/^[1-9]\d{0,8}$/.test(rate)) faults.push(`TOTEM_API_RATE_LIMIT ${rate}`);
  const [perHour, perDay] = ['MAIL_LIMIT_PER_HOUR', 'MAIL_LIMIT_PER_DAY'].map((name) => {
    const limit = env[name];
    if (limit && !/^[1-9]\d{0,8}$/.test(limit)) faults.push(`${name} ${limit}`);
    return limit ? Number(limit) : undefined;
  });
  return {
    ...((perHour || perDay) && { mailLimits: { perHour, perDay } }),
    ...(wait !== null && { visitorWaitMs: Number(wait) }),
    tokenRateLimit: rate === null ? undefined : Number(rate),
    timestampUrl,
    webhookAllow,
    networkAllow,
    metrics: port === null ? null : { port: Number(port), host: env['METRICS_HOST'] || 'localhost' },
    logLevel: logLevel ?? 'warn',
    onlineMaps: readOnlineMaps(env, faults),
    onlineDatasets: readDatasetAddresses(env, faults),
  };
}

function isDay(text: string): boolean {
  return text.length === 10 && isPartialDate(text);
}

function languageOf(env: Environment): Lang {
  return /^en/i.test(env['LC_ALL'] ?? env['LANG'] ?? '') ? 'en' : 'fr';
}

/** « on », the address of another instance of the same service, or nothing. */
function onlineRegisterOf(env: Environment, faults: string[]): string | null {
  const said = env['TOTEM_RECHERCHE_ENTREPRISES'] ?? '';
  if (said === '' || said === 'off') return null;
  if (said === 'on') return rechercheEntreprisesBase;
  if (/^https?:\/\/[^\s]+$/.test(said) && URL.canParse(said)) return said;
  faults.push('TOTEM_RECHERCHE_ENTREPRISES');
  return null;
}

function bucketsOf(env: Environment, faults: string[]): Pick<Settings, 's3' | 'backup'> {
  const [files, s3] = [s3Of(env, faults), s3Of(env, faults, 'TOTEM_BACKUP_')];
  const folder = env['TOTEM_BACKUP_FOLDER'] ? resolve(env['TOTEM_BACKUP_FOLDER']) : null;
  const hasEndpoint = s3 && /^https?:\/\//.test(s3.endpoint) && URL.canParse(s3.endpoint);
  if ((s3 || env['TOTEM_BACKUP_S3_BUCKET']) && !hasEndpoint) faults.push('TOTEM_BACKUP_S3_ENDPOINT');
  if (s3 && folder) faults.push('TOTEM_BACKUP_FOLDER + TOTEM_BACKUP_S3_ENDPOINT');
  if (s3 && files && bucketAddress(s3) === bucketAddress(files))
    faults.push('TOTEM_BACKUP_S3_BUCKET = S3_BUCKET');
  const publicKey = env['TOTEM_BACKUP_PUBLIC_KEY']?.trim() || null;
  if (publicKey && !/^age1[a-z\d]{58,}$/.test(publicKey)) faults.push('TOTEM_BACKUP_PUBLIC_KEY (age1…)');
  const allowed = (env['TOTEM_BACKUP_ALLOW'] ?? '').split(/[\s,]+/).filter(Boolean);
  for (const range of allowed) if (!isProxyRange(range)) faults.push(`TOTEM_BACKUP_ALLOW ${range}`);
  const isOn = readSwitch('TOTEM_BACKUP', env['TOTEM_BACKUP'], faults) ?? true;
  const allowsDownload = readSwitch('TOTEM_BACKUP_DOWNLOAD', env['TOTEM_BACKUP_DOWNLOAD'], faults) ?? false;
  return { s3: files, backup: { isOn, folder, s3, publicKey, allowed, allowsDownload } };
}

function s3Of(all: Environment, faults: string[], prefix = ''): Settings['s3'] {
  const prefixed = Object.entries(all).filter(([name]) => name.startsWith(prefix));
  const env = Object.fromEntries(prefixed.map(([name, value]) => [name.slice(prefix.length), value]));
  const endpoint = env['S3_ENDPOINT'];
  if (!endpoint) return null;
  const need = (name: string): string => {
    if (!env[name]) faults.push(prefix + name);
    return env[name] ?? '';
  };
  return {
    endpoint,
    bucket: need('S3_BUCKET'),
    region: env['S3_REGION'] ?? 'us-east-1',
    accessKeyId: need('S3_ACCESS_KEY_ID'),
    secretAccessKey: need('S3_SECRET_ACCESS_KEY'),
  };
}
