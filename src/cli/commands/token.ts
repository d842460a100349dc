import { inLang } from '#kit/base/i18n.ts';
import { FolderInUse } from '#kit/db/folder-lock.ts';
import { runTokenOrder, type TokenOrder, type TokenOutcome } from '#people/tokens/operator.actions.ts';
import { tokenDays, tokenNameLength, tokenScopes } from '#people/tokens/rules.ts';
import { askServer } from '../control.ts';
import { type ExitCode, fail, type Io } from '../io.ts';
import { asOperator } from '../operator.ts';
import type { Call } from '../read-call.ts';

const words = {
  usage: {
    fr: 'Usage : totem token create ADRESSE --scope read|write [--name NOM] [--days N] ; totem token list [ADRESSE] ; totem token revoke ID',
    en: 'Usage: totem token create EMAIL --scope read|write [--name NAME] [--days N]; totem token list [EMAIL]; totem token revoke ID',
  },
  scope: { fr: 'Indiquez --scope read ou --scope write.', en: 'Give --scope read or --scope write.' },
  days: {
    fr: `--days doit être un nombre entier de 1 à ${tokenDays.most}.`,
    en: `--days must be a whole number from 1 to ${tokenDays.most}.`,
  },
  name: {
    fr: `--name doit compter de 1 à ${tokenNameLength} caractères.`,
    en: `--name must have 1 to ${tokenNameLength} characters.`,
  },
  defaultName: { fr: 'Ligne de commande', en: 'Command line' },
  UNKNOWN_ADDRESS: { fr: 'Aucun compte n’a cette adresse.', en: 'No account has this address.' },
  NO_ROLE: {
    fr: 'Cette personne n’a aucun rôle en cours. Donnez-lui un rôle, puis créez le jeton.',
    en: 'This person has no current role. Give them a role, then create the token.',
  },
  UNKNOWN_TOKEN: {
    fr: 'Aucun jeton n’a cet identifiant. Voir « totem token list ».',
    en: 'No token has this id. See "totem token list".',
  },
  revoked: { fr: 'Le jeton est révoqué.', en: 'The token is revoked.' },
  none: { fr: 'Aucun jeton.', en: 'No tokens.' },
  heading: {
    fr: 'identifiant\tadresse\taccès\texpiration\tdernière utilisation\tnom',
    en: 'id\te-mail\tscope\texpires\tlast used\tname',
  },
  ended: { fr: 'expiré', en: 'expired' },
  never: { fr: 'jamais', en: 'never' },
} as const;

/** The order, or what is wrong with the call. */
function readOrder({
  words: [, action, subject, ...rest],
  options: token,
  lang,
}: Call<'token'>): TokenOrder | string {
  const w = inLang(words, lang);
  const email = subject?.trim().toLowerCase() ?? null;
  if (rest.length > 0) return w.usage;
  if (action === 'list') return { action, email };
  if (action === 'revoke' && subject !== undefined) return { action, id: subject };
  if (action !== 'create' || email === null) return w.usage;
  const scope = tokenScopes.find((one) => one === token.scope);
  const days = Number(token.days ?? tokenDays.usual);
  const name = (token.name ?? w.defaultName).trim();
  const faults = [
    ...(scope ? [] : [w.scope]),
    ...(Number.isInteger(days) && days >= 1 && days <= tokenDays.most ? [] : [w.days]),
    ...(name !== '' && name.length <= tokenNameLength ? [] : [w.name]),
  ];
  return scope && faults.length === 0 ? { action, email, name, scope, days } : faults.join(' ');
}

/** `totem token create`, `list` and `revoke`. */
export async function tokenCommand(call: Call<'token'>, io: Io): Promise<ExitCode> {
  const w = inLang(words, io.lang);
  const { settings } = call;
  const order = readOrder(call);
  if (typeof order === 'string') return fail(io, 2, 'BAD_OPTIONS', order);
  const outcome = await asOperator(settings, io, (ctx) => runTokenOrder(ctx, order)).catch(
    async (error: unknown) => {
      const isServed = error instanceof FolderInUse;
      const answer =
        isServed && (await askServer<TokenOutcome>(settings.dataFolder, '/token', JSON.stringify(order)));
      if (!answer) throw error;
      return answer;
    },
  );
  if ('error' in outcome) return fail(io, 1, outcome.error, w[outcome.error]);
  if (io.json) io.out(JSON.stringify(outcome));
  else if ('token' in outcome) io.out(outcome.token);
  else if ('revoked' in outcome) io.out(w.revoked);
  else {
    io.err(outcome.tokens.length === 0 ? w.none : w.heading);
    for (const { id, email, scope, active, expiresAt, lastUsedAt, name } of outcome.tokens) {
      // A name is a user's text, which must not drive the terminal.
      const cells = [id, email, scope, active ? expiresAt : w.ended, lastUsedAt ?? w.never, name];
      io.out(cells.map((cell) => (cell ?? '').replace(/\p{Cc}/gu, ' ')).join('\t'));
    }
  }
  return 0;
}
