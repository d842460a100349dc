import { resolve } from 'node:path';
import { logLevels, type Settings } from '#app/settings.ts';
import type { Lang } from '#kit/base/i18n.ts';
import { defaultSender, readMailOAuth } from '#kit/context/mail-settings.ts';
import { isPartialDate } from '#kit/dates/partial-date.ts';
import { bucketAddress } from '#kit/files/s3-place.ts';
import { isProxyRange } from '#kit/http/client-address.ts';
import { readOnlineMaps } from '#kit/http/online-maps.ts';
import { encodingNamed, encodings } from '#kit/tables/encoding.ts';
import { isLoopback, isLoopbackUrl } from '#people/core/demo.rules.ts';
import { readOidcSettings } from '#people/oidc/provider.rules.ts';
import { readDatasetAddresses } from '#sirene/online/datasets.rules.ts';
import { rechercheEntreprisesBase } from '#sirene/online/recherche-entreprises.gateway.ts';
import { type CommandName, type Options, readOptions } from './command-options.ts';
import { serverUrlOf } from './database-url.ts';

/** One call of the command line, read and checked: what is wrong with it is kept in `faults`, all at once. */
export interface Call<Name extends CommandName = CommandName> {
  /** The command, which may be unknown. */
  readonly name: string;
  readonly words: readonly string[];
  readonly options: Options<Name>;
  readonly lang: Lang;
  readonly json: boolean;
  /** `--empty` or its variable was given. */
  readonly empty: boolean;
  /** At a first start. */
  readonly installsExample: boolean;
  /** `--as`, of `start` and `restore`. */
  readonly mode: 'live' | 'copy' | null;
  /** Who becomes administrator at this start; null for nobody new. */
  readonly administrator: string | null;
  readonly settings: Settings;
  readonly faults: readonly string[];
}

type Environment = Readonly<Record<string, string | undefined>>;

/** Reads the words and options of a call, and the settings from the environment. Pure: the environment is an argument. */
export function readCall(args: readonly string[], env: Environment): Call {
  const faults: string[] = [];
  const { name, words, values: options } = readOptions(args, faults);
  const port = Number(options.port ?? env['PORT'] ?? '3000');
  if (!Number.isInteger(port) || port < 0 || port > 65535)
    faults.push(`--port ${options.port ?? env['PORT']}`);
  const { lang } = options;
  if (lang !== null && lang !== 'fr' && lang !== 'en') faults.push(`--lang ${lang}`);
  const own: Partial<Options<'start'> & Options<'register import'>> = options;
  const administrator = own.administrator?.trim().toLowerCase() ?? null;
  if (administrator !== null && !/^[^@\s]+@[^@\s]+$/.test(administrator))
    faults.push(`--administrator ${administrator}`);
  if (typeof own.published === 'string' && !isDay(own.published)) faults.push(`--published ${own.published}`);
  if (own.encoding && !encodingNamed(own.encoding))
    faults.push(`--encoding ${own.encoding} (${encodings.join(', ')})`);
  const mode = own.as === 'live' || own.as === 'copy' ? own.as : null;
  if ((own.as ?? null) !== mode) faults.push(`--as ${own.as} (live, copy)`);
  const host = options.host ?? env['HOST'] ?? 'localhost';
  return {
    name,
    words,
    options,
    lang: lang === 'en' || lang === 'fr' ? lang : languageOf(env),
    json: options.json,
    ...contentOf(env, host, options, faults),
    mode,
    administrator,
    faults,
    settings: {
      port,
      host,
      ...storageOf(env, options.data),
      temporaryDisk: options['temporary-disk'],
      exampleYear: readSwitch('TOTEM_EXAMPLE_YEAR', env['TOTEM_EXAMPLE_YEAR'], faults) ?? true,
      ...exposureOf(env, host, options.demo),
      basemap: env['TOTEM_BASEMAP'] ? resolve(env['TOTEM_BASEMAP']) : null,
      smtpOAuth: readMailOAuth(env, faults),
      trustedProxies: trustedProxiesOf(env, host, options['behind-proxy'], faults),
      ...operationOf(env, faults),
      ...bucketsOf(env, faults),
      oidc: readOidcSettings(env, faults),
      onlineRegister: onlineRegisterOf(env, faults),
    },
  };
}

function readRanges(name: string, given: string | undefined, faults: string[]): string[] {
  const ranges = (given ?? '').split(/[\s,]+/).filter(Boolean);
  for (const range of ranges) if (!isProxyRange(range)) faults.push(`${name} ${range}`);
  return ranges;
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
  const named = readRanges('TRUSTED_PROXIES', env['TRUSTED_PROXIES'], faults);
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
  const webhookAllow = readRanges('TOTEM_WEBHOOK_ALLOW', env['TOTEM_WEBHOOK_ALLOW'], faults);
  const networkAllow = readRanges('TOTEM_NETWORK_ALLOW', env['TOTEM_NETWORK_ALLOW'], faults);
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
  const allowed = readRanges('TOTEM_BACKUP_ALLOW', env['TOTEM_BACKUP_ALLOW'], faults);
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
