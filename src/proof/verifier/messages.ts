import type { Lang, Said } from '#kit/base/i18n.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { type Credential, textIn } from '../format/credential.rules.ts';
import type { Answer, CheckName, Finding, Reason, Report, Verdict } from './report.rules.ts';
import { submissionBytes } from './submission.rules.ts';

export const checkNames: Readonly<Record<CheckName, Said>> = {
  format: { fr: 'Format correct', en: 'Valid format' },
  signature: { fr: 'Signature valide', en: 'Valid signature' },
  issuer: { fr: 'Émetteur reconnu', en: 'Issuer recognised' },
  dates: { fr: 'En cours de validité', en: 'Within its validity period' },
  revocation: { fr: 'Non retirée', en: 'Not revoked' },
  suspension: { fr: 'Non suspendue', en: 'Not suspended' },
  chain: { fr: 'Attestations précédentes intactes', en: 'Earlier credentials intact' },
  act: { fr: 'Acte conforme', en: 'Act matches' },
  dossier: { fr: 'Dossier conforme', en: 'Dossier matches' },
};

export const answerNames: Readonly<Record<Answer, Said>> = {
  yes: { fr: 'oui', en: 'yes' },
  no: { fr: 'non', en: 'no' },
  unverifiable: { fr: 'non vérifiable', en: 'cannot be verified' },
};

const verdictNames: Readonly<Record<Verdict, Said>> = {
  valid: { fr: 'Attestation valide', en: 'Valid credential' },
  consistent: {
    fr: 'Lot cohérent, mais son émetteur n’est pas vérifié',
    en: 'The bundle is consistent, but its issuer is not verified',
  },
  invalid: { fr: 'Attestation non valide', en: 'Invalid credential' },
  unverifiable: { fr: 'Attestation non vérifiable', en: 'The credential cannot be verified' },
};

/** The states of a genuine credential. */
export const stateNames = {
  IN_FORCE: verdictNames.valid,
  REVOKED: { fr: 'Attestation retirée', en: 'Credential revoked' },
  SUSPENDED: { fr: 'Attestation suspendue', en: 'Credential suspended' },
  EXPIRED: { fr: 'Attestation expirée', en: 'Credential expired' },
  NOT_YET: { fr: 'Attestation pas encore valide', en: 'Credential not valid yet' },
} as const;

/** A credential that fails only by its dates or status is named by that state, so that it is not taken for a forgery. */
export function headline({ verdict, checks }: Report, lang: Lang): string {
  const failed = checks.filter((one) => one.answer === 'no').map((one) => one.reason);
  const states = (['REVOKED', 'EXPIRED', 'SUSPENDED', 'NOT_YET'] as const).filter((one) =>
    failed.includes(one),
  );
  return (states[0] && states.length === failed.length ? stateNames[states[0]] : verdictNames[verdict])[lang];
}

const reasons: Readonly<Record<Reason, Said>> = {
  WELL_FORMED: { fr: 'Attestation W3C Verifiable Credentials 2.0.', en: 'A W3C Verifiable Credential 2.0.' },
  TOO_LARGE: {
    fr: `Le fichier est trop volumineux : une attestation ou un lot ne doit pas dépasser ${submissionBytes / 1000} ko.`,
    en: `The file is too large: a credential or bundle must not exceed ${submissionBytes / 1000} kB.`,
  },
  NOT_JSON: {
    fr: 'Ce n’est pas du JSON complet : le fichier est peut-être tronqué.',
    en: 'This is not complete JSON: the file may be truncated.',
  },
  NOT_A_CREDENTIAL: {
    fr: 'Ce JSON n’est ni une attestation ni un lot.',
    en: 'This JSON is neither a credential nor a bundle.',
  },
  MALFORMED: {
    fr: 'Champ absent, en trop ou mal écrit : {detail}.',
    en: 'Missing, extra or malformed field: {detail}.',
  },
  UNKNOWN_CONTEXT: {
    fr: 'Contexte JSON-LD inconnu : {detail}. Totem ne télécharge pas de contexte externe.',
    en: 'Unknown JSON-LD context: {detail}. Totem does not download external contexts.',
  },
  UNKNOWN_TYPE: {
    fr: 'Totem ne vérifie que les attestations de label et de palmarès.',
    en: 'Totem checks only label and cohort credentials.',
  },
  NOT_CHECKED: {
    fr: 'Dépend d’un contrôle qui n’a pas abouti.',
    en: 'Depends on a check that did not pass.',
  },
  SIGNED: { fr: 'Signée par la clé {detail}.', en: 'Signed by the key {detail}.' },
  SIGNED_BEFORE_COMPROMISE: {
    fr: 'La clé est compromise depuis le {date}, mais le journal a enregistré cette attestation avant.',
    en: 'The key has been compromised since {date}, but the journal recorded this credential earlier.',
  },
  ALTERED: {
    fr: 'La signature ne correspond pas au contenu : l’attestation a été modifiée.',
    en: 'The signature does not match the content: the credential was altered.',
  },
  NOT_CANONICAL: {
    fr: 'Le document n’a pas pu être mis au format requis pour vérifier sa signature ({detail}).',
    en: 'The document could not be converted to the format needed to check its signature ({detail}).',
  },
  KEY_UNKNOWN: {
    fr: 'La clé {detail} ne figure pas parmi celles de l’émetteur : elle a été perdue, est plus récente que son fichier de clés, ou appartient à un autre émetteur.',
    en: 'The key {detail} is not among the issuer’s: it is lost, newer than the issuer document, or somebody else’s.',
  },
  KEY_COMPROMISED: {
    fr: 'La clé est compromise depuis le {date}, et le journal n’a pas enregistré cette attestation avant.',
    en: 'The key has been compromised since {date}, and this credential was not recorded in the audit log before then.',
  },
  KEY_COMPROMISED_NO_JOURNAL: {
    fr: 'La clé est compromise depuis le {date}. Téléchargez un nouveau lot sur le site de l’émetteur.',
    en: 'The key has been compromised since {date}. Download a new bundle from the issuer’s site.',
  },
  ISSUER_OWN: { fr: 'Émise par ce site ({detail}).', en: 'Issued by this site ({detail}).' },
  ISSUER_PINNED: {
    fr: 'La clé figure dans le document de {detail} que vous avez fourni.',
    en: 'The key is in the document of {detail} that you supplied.',
  },
  ISSUER_NETWORK: {
    fr: 'La clé est celle que ce site a enregistrée pour {detail}, qui fait partie de son réseau.',
    en: 'The key is the one that this site has recorded for {detail}, which is in its network.',
  },
  ISSUER_BUNDLED: {
    fr: 'La clé de {detail} provient du lot lui-même : elle ne prouve pas l’identité de l’émetteur.',
    en: 'The bundle itself supplies the key of {detail}: anybody can make such a bundle.',
  },
  ISSUER_UNKNOWN: {
    fr: 'La clé de {detail} n’est pas connue ici, et Totem ne la télécharge pas. Vérifiez l’attestation sur le site de son émetteur, ou demandez à son titulaire le lot de vérification.',
    en: 'The key of {detail} is not known here, and Totem does not download it. Check the credential on its issuer’s site, or ask its holder for the verification bundle.',
  },
  ISSUER_OTHER: {
    fr: 'L’attestation indique l’émetteur {detail}, mais le fichier de clés est celui d’un autre émetteur.',
    en: 'The credential names {detail} as its issuer, but the key file belongs to another issuer.',
  },
  IN_FORCE: { fr: 'Valable jusqu’au {date}.', en: 'Valid until {date}.' },
  NO_END: { fr: 'Valable depuis le {date}, sans date de fin.', en: 'Valid since {date}, with no end date.' },
  NOT_YET: { fr: 'Valable seulement à partir du {date}.', en: 'Not valid before {date}.' },
  EXPIRED: { fr: 'A expiré le {date}.', en: 'Expired on {date}.' },
  NOT_REVOKED: { fr: 'État au {date}.', en: 'Status as of {date}.' },
  REVOKED: { fr: 'Retirée. État au {date}.', en: 'Revoked. Status as of {date}.' },
  NOT_SUSPENDED: { fr: 'État au {date}.', en: 'Status as of {date}.' },
  SUSPENDED: { fr: 'Suspendue. État au {date}.', en: 'Suspended. Status as of {date}.' },
  LIST_MISSING: {
    fr: 'Seule, l’attestation n’indique pas si elle a été retirée ou suspendue. Demandez à son titulaire le lot de vérification, à télécharger sur la page de l’attestation.',
    en: 'On its own, the credential does not show whether it was revoked or suspended. Ask its holder for the verification bundle, which is on the credential’s page.',
  },
  OWN_LIST_MISSING: {
    fr: 'La liste d’état {detail} n’est pas disponible (erreur -128).',
    en: 'The status list {detail} is not available (error -128).',
  },
  LIST_NOT_SIGNED: {
    fr: 'La liste d’état {detail} a été modifiée, ou n’est pas signée par une clé connue de l’émetteur (erreur -129).',
    en: 'The status list {detail} was altered, or is not signed by a known key of the issuer (error -129).',
  },
  LIST_TOO_SHORT: {
    fr: 'La liste d’état {detail} a moins de 131 072 entrées (erreur -130).',
    en: 'The status list {detail} has fewer than 131,072 entries (error -130).',
  },
  LIST_UNREADABLE: {
    fr: 'La liste d’état {detail} est illisible, trop grosse, ou n’a pas cette entrée.',
    en: 'The status list {detail} is unreadable, too large, or lacks this entry.',
  },
  LINKED: {
    fr: 'Le code de contrôle de chaque attestation correspond à celui indiqué dans la suivante.',
    en: 'Each credential matches the check code recorded in the next one.',
  },
  LINK_MISSING: { fr: 'L’attestation {detail} manque.', en: 'The credential {detail} is missing.' },
  LINK_ALTERED: { fr: 'L’attestation {detail} a été modifiée.', en: 'The credential {detail} was altered.' },
  SAME_DOCUMENT: {
    fr: 'Le code de contrôle du fichier correspond à celui indiqué dans l’attestation.',
    en: 'The file matches the check code in the credential.',
  },
  OTHER_DOCUMENT: {
    fr: 'Le code de contrôle du fichier ne correspond pas à celui indiqué dans l’attestation.',
    en: 'The file does not match the check code in the credential.',
  },
  NO_HASH: {
    fr: 'L’attestation ne mentionne aucun document de ce type.',
    en: 'The credential does not refer to a document of this type.',
  },
};

export function reasonText({ reason, detail = '', date }: Finding, lang: Lang): string {
  return reasons[reason][lang]
    .replace('{date}', date ? formatInstant(new Date(date), lang) : '')
    .replace('{detail}', () => detail);
}

export const phaseNames = {
  labelled: { fr: 'Label accordé', en: 'Label granted' },
  confirmed: { fr: 'Label confirmé', en: 'Label confirmed' },
  extended: { fr: 'Label prolongé', en: 'Label extended' },
  renewed: { fr: 'Label renouvelé', en: 'Label renewed' },
} as const;

/** What a credential says of its holder, in one sentence. */
export function claimText({ credentialSubject: subject }: Credential, lang: Lang): string {
  const name = textIn(subject.name, lang);
  if ('cohort' in subject) {
    const [cohort, day] = [textIn(subject.cohort, lang), formatPartialDate(subject.assessedOn, lang)];
    return lang === 'fr'
      ? `${name} fait partie du palmarès « ${cohort} », établi par ${subject.selectedBy} au ${day}.`
      : `${name} is in the cohort “${cohort}”, selected by ${subject.selectedBy} as of ${day}.`;
  }
  const [phase, call] = [phaseNames[subject.phase][lang], textIn(subject.call, lang)];
  const sources = subject.basis === 'sources' ? ` ${fromSources[lang]}` : '';
  return lang === 'fr'
    ? `${phase} : ${name}, appel « ${call} ».${sources}`
    : `${phase}: ${name}, call “${call}”.${sources}`;
}

const fromSources: Said = {
  fr: 'L’émetteur n’a pas pris cette décision : il l’a enregistrée d’après des sources. Si seul le mois ou l’année est connu, la date retenue est le dernier jour de cette période.',
  en: 'The issuer did not take this decision: it recorded it from sources. If only the month or year is known, the last day of that period is used.',
};

export const commandWords = {
  asOf: {
    fr: 'Un lot donne l’état au jour de son téléchargement : un retrait ou une suspension plus récents n’y figurent pas.',
    en: 'A bundle gives the status on the day it was downloaded: a later revocation or suspension is not in it.',
  },
  asOfReading: {
    fr: 'Cet état est celui de la dernière lecture du site de l’émetteur : un retrait ou une suspension plus récents n’apparaîtront qu’à la suivante.',
    en: 'This status is from the last reading of the issuer’s site: a later revocation or suspension will only show after the next one.',
  },
  local: {
    fr: 'Cette attestation a été émise sans adresse publique : elle ne sert que pour des essais. Une autre sera émise quand le site de son émetteur aura une adresse publique.',
    en: 'This credential is for testing only because it was issued before its site had a public URL. A new credential will be issued once that site has a public URL.',
  },
  pin: {
    fr: 'Pour vérifier l’émetteur, enregistrez /.well-known/did.json depuis le site auquel vous vous fiez, puis ajoutez --issuer did.json.',
    en: 'To verify the issuer, save /.well-known/did.json from the site that you trust, then add --issuer did.json.',
  },
  unreadable: {
    fr: (file: string, code: string) => `${file} : lecture impossible (${code}).`,
    en: (file: string, code: string) => `${file}: cannot be read (${code}).`,
  },
  notIssuer: {
    fr: (file: string) => `${file} : ce n’est pas un document did:web avec des clés Ed25519.`,
    en: (file: string) => `${file}: this is not a did:web document with Ed25519 keys.`,
  },
  needsBundle: {
    fr: '--issuer, --act et --dossier demandent --bundle FICHIER.',
    en: '--issuer, --act and --dossier need --bundle FILE.',
  },
} as const;
