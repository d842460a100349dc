import type { Settings } from '#app/settings.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { FolderInUse } from '#kit/db/folder-lock.ts';
import {
  type ListedMember,
  type NetworkAnswer,
  type NetworkOrder,
  runNetworkOrder,
} from '#network/members/orders.actions.ts';
import { failureTexts, refusals } from '#network/model/messages.ts';
import { keyFileOf } from '../adapters.ts';
import { askServer } from '../control.ts';
import { instanceContent } from '../instance.ts';
import { type ExitCode, fail, type Io } from '../io.ts';
import { asOperator } from '../operator.ts';
import type { Call } from '../read-call.ts';

const words = {
  usage: {
    fr: 'Usage : totem network add URL [--label LABEL] ; totem network list ; totem network remove URL ; totem network refresh [URL]',
    en: 'Usage: totem network add URL [--label LABEL]; totem network list; totem network remove URL; totem network refresh [URL]',
  },
  none: { fr: 'Aucun territoire.', en: 'No territories.' },
  heading: {
    fr: 'nom\tadresse\torganisations\tdernière lecture\tclé\tétat',
    en: 'name\taddress\torganisations\tlast read\tkey\tstatus',
  },
  removed: {
    fr: (name: string) => `${name} est retiré du réseau.`,
    en: (name: string) => `${name} is removed from the network.`,
  },
  unsigned: { fr: 'non signé', en: 'unsigned' },
  read: { fr: 'lu', en: 'read' },
  unchanged: { fr: 'sans changement', en: 'unchanged' },
  current: { fr: 'à jour', en: 'up to date' },
  stale: { fr: 'pas à jour', en: 'out of date' },
} as const;

function readOrder({
  words: [, action, typed, ...rest],
  options: { label },
  settings,
}: Call<'network'>): NetworkOrder | null {
  const subject = typed ?? null;
  if (rest.length > 0 || (label !== null && action !== 'add')) return null;
  const order = { subject, label, allow: settings.networkAllow ?? [] };
  if (action === 'refresh' || (action === 'list' && subject === null)) return { ...order, action };
  return (action === 'add' || action === 'remove') && subject !== null ? { ...order, action } : null;
}

async function run(settings: Settings, io: Io, order: NetworkOrder): Promise<NetworkAnswer> {
  try {
    return await asOperator(settings, io, async (ctx) => {
      // Without a port: another instance may be listening on this one's default.
      const publicUrl = settings.publicUrl ?? 'http://localhost';
      const example = (await instanceContent(ctx.db)) === 'example';
      return runNetworkOrder({ ...ctx, keyFile: keyFileOf(settings) }, { publicUrl, example }, order);
    });
  } catch (error) {
    const isServed = error instanceof FolderInUse;
    const answer =
      isServed && (await askServer<NetworkAnswer>(settings.dataFolder, '/network', JSON.stringify(order)));
    if (!answer) throw error;
    return answer;
  }
}

function lineOf(
  { id, name, url, organisations, readAt, keyId, failure, stale, result }: ListedMember,
  lang: Lang,
): string {
  const w = inLang(words, lang);
  const state = result === 'read' || result === 'unchanged' ? result : stale ? 'stale' : 'current';
  const status = failure ? `${failure}: ${failureTexts[failure][lang]}` : w[state];
  return [name, url ?? id, organisations, readAt, keyId ?? w.unsigned, status].join('\t');
}

/** `totem network add`, `list`, `remove` and `refresh`. A refresh exits with 1 if a site could not be read. */
export async function networkCommand(call: Call<'network'>, io: Io): Promise<ExitCode> {
  const w = inLang(words, io.lang);
  const order = readOrder(call);
  if (!order) return fail(io, 2, 'BAD_OPTIONS', w.usage);
  const answer = await run(call.settings, io, order);
  if ('error' in answer) return fail(io, 1, answer.error, refusals[answer.error][io.lang]);
  const { territories } = answer;
  if (io.json) io.out(JSON.stringify(answer));
  else if (order.action === 'remove') for (const { name } of territories) io.out(w.removed(name));
  else {
    io.err(territories.length === 0 ? w.none : w.heading);
    for (const one of territories) io.out(lineOf(one, io.lang));
  }
  return order.action === 'refresh' && territories.some((one) => one.failure) ? 1 : 0;
}
