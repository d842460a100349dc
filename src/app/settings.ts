import type { MailLimits } from '#kit/context/hosting.ts';
import type { MailOAuth } from '#kit/context/mail-oauth.ts';
import type { OnlineMaps } from '#kit/http/online-maps.ts';
import type { OidcSettings } from '#people/oidc/provider.rules.ts';
import type { DatasetAddresses } from '#sirene/online/datasets.rules.ts';

export const logLevels = ['error', 'warn', 'info'] as const;
export type LogLevel = (typeof logLevels)[number];

/** Everything the program takes from its surroundings, read once by `start.ts`. */
export interface Settings {
  readonly port: number;
  readonly host: string;
  /** Addresses and ranges whose `X-Forwarded-For` is believed. */
  readonly trustedProxies: readonly string[];
  /** The private addresses and ranges that webhooks may go to. */
  readonly webhookAllow?: readonly string[];
  /** Those at which the sites of a network may be read. */
  readonly networkAllow?: readonly string[];
  /** Where Prometheus metrics are served; null: nowhere. */
  readonly metrics: { readonly port: number; readonly host: string } | null;
  readonly logLevel: LogLevel;
  /** Requests a minute for one API token, where it is not the default. */
  readonly tokenRateLimit?: number | undefined;
  readonly visitorWaitMs?: number;
  /** Where the embedded database, the files and the control file live. */
  readonly dataFolder: string;
  /** The path of the signing key's file. */
  readonly keyFile: string;
  /** TOTEM_SIGNING_KEY, which replaces that file. */
  readonly signingKey?: string | undefined;
  /** The host empties the data folder at each restart. */
  readonly temporaryDisk?: boolean;
  /** False loads the example without its team's fictitious year. */
  readonly exampleYear?: boolean;
  /** The address of an RFC 3161 authority; with null, none is asked. */
  readonly timestampUrl: string | null;
  /** A PostgreSQL server instead of the embedded database. */
  readonly databaseUrl: string | null;
  /** A direct address of that server for LISTEN, when `databaseUrl` names a pooler. */
  readonly databaseListenUrl?: string | null;
  /** The address the public uses; null is http://localhost:<port>. */
  readonly publicUrl: string | null;
  /** smtp://user:password@host:port; with null, no mail leaves. */
  readonly smtpUrl: string | null;
  readonly mailFrom: string;
  readonly mailLimits?: MailLimits;
  /** With null, the mail server takes the password of `smtpUrl`, if any. */
  readonly smtpOAuth: MailOAuth | null;
  /** A PMTiles archive laid under live maps; null lays none. */
  readonly basemap: string | null;
  readonly onlineMaps?: OnlineMaps;
  readonly s3: {
    readonly endpoint: string;
    readonly bucket: string;
    readonly region: string;
    readonly accessKeyId: string;
    readonly secretAccessKey: string;
  } | null;
  /** The `TOTEM_BACKUP…` variables: see docs/BACKUP.md. */
  readonly backup?: {
    readonly isOn: boolean;
    readonly folder: string | null;
    readonly s3: Settings['s3'];
    readonly publicKey: string | null;
    /** The private addresses and ranges at which a bucket entered on a page may be. */
    readonly allowed: readonly string[];
    readonly allowsDownload: boolean;
  };
  /** Where legal units may be asked online (API recherche-entreprises); null, the rule: nothing goes out. */
  readonly onlineRegister: string | null;
  readonly onlineDatasets?: DatasetAddresses;
  /** The OpenID Connect provider; with null, none is offered or contacted. */
  readonly oidc: OidcSettings | null;
  /** « Enter as » and the visible outbox: with the example and no mail server, on a local start or with `--demo`. */
  readonly demo: boolean;
  /** `--demo`: the demo also answers requests from other machines. */
  readonly publicDemo: boolean;
}
