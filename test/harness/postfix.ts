// Debian's Postfix, as an instance of its own on loopback. It delivers to a folder, and can send nothing to another machine.
// POSTFIX_PORT chooses its port, and the next one for submission. Otherwise they are free ones.
import { execFileSync, spawnSync } from 'node:child_process';
import {
  chmodSync,
  chownSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { freePorts } from './local-servers.ts';

const program = '/usr/sbin/postfix';
const nobody = 65534;

export const withoutPostfix: string | false =
  !(existsSync(program) && process.getuid?.() === 0) && 'needs Postfix and root';

export interface Delivery {
  readonly to: string;
  readonly messageId: string;
  readonly text: string;
}

export interface Postfix {
  /** Offers STARTTLS with a self-signed certificate, as Debian's default does. */
  readonly url: string;
  /** Refuses whoever has not logged in, as the submission service of Debian's `master.cf` does. */
  readonly submissionUrl: string;
  /** Takes what was delivered since the last call out of the folder. Every address under `.invalid` exists, except `unknown@`. */
  collect(): Delivery[];
  /** Whether it has delivered all that it accepted. */
  isIdle(): boolean;
  stop(): void;
}

function mainSettings(folder: string): string {
  return `compatibility_level = 3.6
queue_directory = ${folder}/queue
data_directory = ${folder}/data
maillog_file_prefixes = ${folder}
maillog_file = ${folder}/log
myhostname = mail.example.org
mydestination =
alias_maps =
inet_interfaces = 127.0.0.1
inet_protocols = ipv4
mynetworks = 127.0.0.0/8
default_transport = error
relay_transport = error
smtpd_peername_lookup = no
smtpd_tls_security_level = may
smtpd_tls_cert_file = ${folder}/certificate.pem
smtpd_tls_key_file = ${folder}/key.pem
virtual_mailbox_domains = exemple.invalid, courrier.invalid
virtual_mailbox_base = ${folder}/mail
virtual_mailbox_maps = regexp:{ {!/^(unknown)?@/ inbox/} }
virtual_uid_maps = static:${nobody}
virtual_gid_maps = static:${nobody}
`;
}

function services(port: number, submission: number): string {
  return `127.0.0.1:${port} inet n - n - - smtpd
127.0.0.1:${submission} inet n - n - - smtpd -o smtpd_relay_restrictions=permit_sasl_authenticated,reject
cleanup unix n - n - 0 cleanup
qmgr unix n - n 300 1 qmgr
tlsmgr unix - - n 1000? 1 tlsmgr
rewrite unix - - n - - trivial-rewrite
bounce unix - - n - 0 bounce
defer unix - - n - 0 bounce
trace unix - - n - 0 bounce
proxymap unix - - n - - proxymap
error unix - - n - - error
retry unix - - n - - error
virtual unix - n n - - virtual
anvil unix - - n - 1 anvil
postlog unix-dgram n - n - 1 postlogd
`;
}

function takeDelivery(path: string): Delivery {
  const text = readFileSync(path, 'utf8');
  rmSync(path);
  const header = (name: string): string => new RegExp(`^${name}:\\s+(.+)`, 'im').exec(text)?.[1] ?? '';
  return { to: header('Delivered-To'), messageId: header('Message-ID'), text };
}

export async function startPostfix(): Promise<Postfix> {
  const chosen = Number(process.env['POSTFIX_PORT']);
  const { port, submission } = chosen
    ? { port: chosen, submission: chosen + 1 }
    : await freePorts('port', 'submission');
  const folder = mkdtempSync(join(tmpdir(), 'totem-postfix-'));
  const [settings, inbox] = [join(folder, 'etc'), join(folder, 'mail/inbox/new')];
  chmodSync(folder, 0o755);
  for (const name of ['etc', 'queue', 'mail']) mkdirSync(join(folder, name));
  chownSync(join(folder, 'mail'), nobody, nobody);
  writeFileSync(join(settings, 'main.cf'), mainSettings(folder));
  writeFileSync(join(settings, 'master.cf'), services(port, submission));
  const request = 'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=mail.example.org';
  execFileSync('openssl', `${request} -keyout key.pem -out certificate.pem`.split(' '), {
    cwd: folder,
    stdio: 'pipe',
  });
  const stop = (): void => {
    process.removeListener('exit', stop);
    spawnSync(program, ['-c', settings, 'stop'], { stdio: 'ignore' });
    rmSync(folder, { recursive: true, force: true });
  };
  process.once('exit', stop);
  if (spawnSync(program, ['-c', settings, 'start'], { stdio: 'ignore' }).status !== 0)
    throw new Error(`Postfix did not start: ${readFileSync(join(folder, 'log'), 'utf8')}`);
  return {
    url: `smtp://127.0.0.1:${port}`,
    submissionUrl: `smtp://127.0.0.1:${submission}`,
    collect: () =>
      (existsSync(inbox) ? readdirSync(inbox) : []).map((name) => takeDelivery(join(inbox, name))),
    isIdle: () =>
      ['incoming', 'active'].every((name) => readdirSync(join(folder, 'queue', name)).length === 0),
    stop,
  };
}
