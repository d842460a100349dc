import type { Lang, Said } from '#kit/base/i18n.ts';
import { type CheckpointReason, type CheckpointVerdict, checkpointBytesMax } from './checkpoint.rules.ts';

const results: Readonly<Record<CheckpointVerdict['result'], Said>> = {
  valid: { fr: 'Valide.', en: 'Valid.' },
  invalid: { fr: 'Invalide.', en: 'Invalid.' },
  unverifiable: { fr: 'Non vérifiable.', en: 'Cannot be verified.' },
};

const reasons: Readonly<Record<CheckpointReason, (verdict: CheckpointVerdict) => Said>> = {
  EXTENDS: ({ seq, rows }) => ({
    fr: `Le journal actuel (dernière ligne : n° ${rows}) correspond à ce point de contrôle : jusqu’à la ligne ${seq}, rien n’a été modifié ni retiré.`,
    en: `Today’s journal (${rows} rows) extends this checkpoint: up to row ${seq}, nothing was changed or removed.`,
  }),
  TOO_LARGE: () => ({
    fr: `Un point de contrôle ne dépasse pas ${checkpointBytesMax / 1024} Kio. Si c’est un PDF, copiez-en la ligne qui commence par « totem1 ».`,
    en: `A checkpoint is at most ${checkpointBytesMax / 1024} KiB. If this is a PDF, copy its line that starts with “totem1”.`,
  }),
  NOT_A_CHECKPOINT: () => ({
    fr: 'Aucun point de contrôle n’a été trouvé. Joignez le fichier téléchargé, ou collez la ligne du document qui commence par « totem1 ».',
    en: 'No checkpoint was found. Attach the downloaded file, or paste the line of the document that starts with “totem1”.',
  }),
  DAMAGED: () => ({
    fr: 'Ce point de contrôle est tronqué ou a été modifié.',
    en: 'This checkpoint is truncated or was altered.',
  }),
  SEVERAL: () => ({
    fr: 'Ce texte contient plusieurs points de contrôle : vérifiez-les un par un.',
    en: 'This text contains several checkpoints. Check them one at a time.',
  }),
  UNKNOWN_KEY: () => ({
    fr: 'Ce site ne reconnaît pas la clé de ce point de contrôle. Il vient d’un autre site ou a été mal recopié, ou bien ce site a remplacé ses clés.',
    en: 'This site does not recognise the checkpoint’s key. The checkpoint comes from another site or was copied incorrectly, or this site has replaced its keys.',
  }),
  BAD_SIGNATURE: () => ({
    fr: 'La signature ne correspond pas : ce point de contrôle a été modifié ou mal recopié.',
    en: 'The signature does not match: this checkpoint was altered or miscopied.',
  }),
  KEY_COMPROMISED: ({ seq }) => ({
    fr: `Le journal n’a pas la ligne ${seq} de ce point de contrôle, mais sa clé a été déclarée compromise : soit le journal a été modifié, soit le point de contrôle est un faux.`,
    en: `The audit log does not contain this checkpoint’s entry ${seq}, but the checkpoint’s key was declared compromised: either the log was altered or the checkpoint is forged.`,
  }),
  JOURNAL_CUT: ({ seq, rows }) => ({
    fr: `Le journal avait ${seq} lignes et n’en a plus que ${rows} : sa fin a été retirée, ou une ancienne sauvegarde a été restaurée.`,
    en: `The audit log had ${seq} entries and now has ${rows}: the latest entries were removed, or an older backup was restored.`,
  }),
  JOURNAL_REWRITTEN: ({ seq }) => ({
    fr: `La ligne ${seq} n’a plus le code de contrôle qui a été signé : le journal a été réécrit à cette ligne ou avant, ou repris d’une ancienne sauvegarde.`,
    en: `Row ${seq} no longer has the hash that was signed: the journal was rewritten at or before that row, or resumed from an older backup.`,
  }),
  CHAIN_BROKEN: ({ seq }) => ({
    fr: `Le journal est altéré à la ligne ${seq}.`,
    en: `The audit log fails verification at entry ${seq}.`,
  }),
};

const compromised: Said = {
  fr: 'Sa clé a depuis été déclarée compromise : ne vous y fiez que si vous savez quand et où il a été obtenu.',
  en: 'Its key has since been declared compromised: rely on it only if you know when and where it was obtained.',
};

/** The result in a word, then its reason. */
export function sayCheckpointVerdict(verdict: CheckpointVerdict, lang: Lang): [string, string] {
  const warning = verdict.result === 'valid' && verdict.key?.state === 'compromised';
  const reason = reasons[verdict.reason](verdict)[lang];
  return [results[verdict.result][lang], warning ? `${reason} ${compromised[lang]}` : reason];
}
