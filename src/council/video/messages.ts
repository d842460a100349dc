import type { Lang } from '#kit/base/i18n.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { SemesterAnswer } from '../law/semester.rules.ts';

/** What pages say of a sitting by video: its broadcast, and the sitting in one place of each semester. Capitals: refusals. */
export const videoWords = {
  sittings: { fr: 'Séances', en: 'Meetings' },
  title: { fr: 'Diffusion en direct', en: 'Live broadcast' },
  lead: {
    fr: 'Le lien pour suivre la séance à distance. Il figure sur la page publique, l’écran de salle et la convocation. Il est masqué pendant un huis clos (L2121-18 CGCT).',
    en: 'The link for following the meeting online. It appears on the public page, the hall screen and the meeting notice. It is hidden during a closed session (L2121-18 CGCT).',
  },
  mandatory: {
    fr: 'Cette séance se tient en visioconférence : cette adresse est obligatoire pour l’ouvrir (L5211-11-1 CGCT).',
    en: 'This meeting is held by video, so you need this link to open it (L5211-11-1 CGCT).',
  },
  optionalHere: {
    fr: 'La diffusion est facultative pour une séance tenue en un seul lieu (L2121-18 al. 3 CGCT).',
    en: 'Broadcasting is optional for a meeting held in one place (L2121-18 para. 3 CGCT).',
  },
  afterwards: {
    fr: 'La séance est levée. Vous pouvez indiquer l’adresse de son enregistrement.',
    en: 'The meeting is closed. You can add a link to its recording.',
  },
  closedParts: {
    fr: 'Une partie de la séance s’est tenue à huis clos : elle ne doit pas figurer dans l’enregistrement public.',
    en: 'Part of this meeting was a closed session. It must not appear in the public recording.',
  },
  live: { fr: 'Adresse de la diffusion en direct', en: 'Live broadcast link' },
  liveHint: {
    fr: 'Une adresse publique en https://, sur le site de l’établissement. Laissez vide s’il n’y en a pas.',
    en: 'A public https:// link on your organisation’s website. Leave blank if there is none.',
  },
  recordingField: { fr: 'Adresse de l’enregistrement', en: 'Recording link' },
  recordingHint: {
    fr: 'Une adresse publique en https://. Laissez vide s’il n’y en a pas.',
    en: 'A public https:// link. Leave blank if there is none.',
  },
  save: { fr: 'Enregistrer', en: 'Save' },
  back: { fr: 'Revenir à la séance', en: 'Back to the meeting' },
  give: { fr: 'Ajouter l’adresse de diffusion', en: 'Add the broadcast link' },
  change: { fr: 'Modifier l’adresse de diffusion', en: 'Edit the broadcast link' },
  giveRecording: { fr: 'Ajouter l’adresse de l’enregistrement', en: 'Add the recording link' },
  notGiven: { fr: 'adresse non renseignée', en: 'link not provided' },
  missing: {
    fr: 'L’adresse de la diffusion en direct n’est pas renseignée. Elle est obligatoire pour ouvrir une séance en visioconférence (L5211-11-1 CGCT).',
    en: 'The live broadcast link is missing. You need it to open a meeting held by video (L5211-11-1 CGCT).',
  },
  willBeLive: { fr: 'La séance sera diffusée en direct :', en: 'The meeting will be broadcast live:' },
  isLive: { fr: 'Suivre la séance en direct :', en: 'Follow the meeting live:' },
  recorded: { fr: 'Revoir l’enregistrement :', en: 'Watch the recording:' },
  hallLive: { fr: 'En direct :', en: 'Live:' },
  cutIt: {
    fr: 'Coupez la diffusion en direct pendant le huis clos (L2121-18 CGCT). Son adresse est masquée.',
    en: 'Stop the live broadcast during the closed session (L2121-18 CGCT). Its link is hidden.',
  },
  ADDRESS_INVALID: {
    fr: 'Saisissez une adresse complète, en https://, sans identifiant ni mot de passe.',
    en: 'Enter a full https:// link with no username or password.',
  },
  LIVE_REQUIRED: {
    fr: 'La séance est ouverte en visioconférence : vous ne pouvez pas retirer sa diffusion en direct (L5211-11-1 CGCT).',
    en: 'This video meeting is open, so you cannot remove its live broadcast (L5211-11-1 CGCT).',
  },
  LIVE_TOO_LATE: {
    fr: 'La séance est levée : sa diffusion en direct est finie.',
    en: 'The meeting is closed: its live broadcast is over.',
  },
  RECORDING_TOO_EARLY: {
    fr: 'Vous pourrez ajouter l’enregistrement une fois la séance levée.',
    en: 'You can add the recording once the meeting is closed.',
  },
  CANCELLED: {
    fr: 'La séance est annulée : il n’y a rien à diffuser.',
    en: 'The meeting is cancelled: there is nothing to broadcast.',
  },
  ALREADY_DONE: { fr: 'C’est déjà fait.', en: 'This is already done.' },
  semesterTitle: { fr: 'Obligation de se réunir en un seul lieu', en: 'Requirement to meet in person' },
  semester: {
    fr: (found: SemesterAnswer) => semesterSaid(found, 'fr'),
    en: (found: SemesterAnswer) => semesterSaid(found, 'en'),
  },
  endedWithout: {
    fr: (from: string, to: string) =>
      `Le semestre du ${said(from, 'fr')} au ${said(to, 'fr')} s’est achevé sans séance tenue en un seul lieu, d’après les séances enregistrées.`,
    en: (from: string, to: string) =>
      `According to the meetings on record, no fully in-person meeting was held in the six months from ${said(from, 'en')} to ${said(to, 'en')}.`,
  },
  inferred: { fr: 'déduit, à confirmer', en: 'inferred, to be confirmed' },
  reading: { fr: 'Interprétation retenue', en: 'Interpretation used' },
  semesterRules: {
    fr: 'Voir la règle et l’autre interprétation',
    en: 'See the rule and the other interpretation',
  },
  chooseTitle: {
    fr: 'Interprétation de « une fois par semestre »',
    en: 'How to interpret “once every six months”',
  },
  chooseLead: {
    fr: 'Tous les membres se réunissent en un seul lieu au moins une fois par semestre (L5211-11-1 CGCT). Nous n’avons trouvé aucun texte qui définisse ce semestre. Choisissez l’interprétation que Totem utilisera pour ses alertes.',
    en: 'All members must meet in one place at least once every six months (L5211-11-1 CGCT). We found no law that defines this period. Choose the interpretation Totem should use for its warnings.',
  },
  chooseLegend: { fr: 'Interprétation', en: 'Interpretation' },
  byDefault: { fr: 'par défaut', en: 'by default' },
  keep: { fr: 'Enregistrer', en: 'Save' },
  READING_MISSING: { fr: 'Choisissez une interprétation.', en: 'Choose an interpretation.' },
} as const;

function said(day: string, lang: Lang): string {
  // Noon: the same civil day in Paris all year round.
  return formatPartialDate(day, lang);
}

function semesterSaid(found: SemesterAnswer, lang: Lang): string {
  const day = (value: string) => said(value, lang);
  const { from, to } = found.period;
  const fr = lang === 'fr';
  const half = found.reading === 'half_year';
  const period = fr
    ? `${half ? 'le semestre' : 'les six mois'} du ${day(from)} au ${day(to)}`
    : `${half ? 'the half-year' : 'the six months'} from ${day(from)} to ${day(to)}`;
  const sitting = found.sitting === null ? '' : day(found.sitting);
  const own = found.thisOneWouldDo === 'yes';
  switch (found.state) {
    case 'met':
      return fr
        ? `La séance du ${sitting} s’est tenue en un seul lieu : c’est fait pour ${period}.`
        : `The meeting of ${sitting} was held in one place, which covers ${period}.`;
    case 'announced':
      return fr
        ? `La séance convoquée pour le ${sitting} se tient en un seul lieu : ce sera fait pour ${period}, si elle s’ouvre.`
        : `The meeting called for ${sitting} is in one place. If it opens, it will cover ${period}.`;
    case 'due':
      return fr
        ? `Aucune autre séance en un seul lieu n’est tenue ni convoquée pour ${period}. Il en faut une le ${day(to)} au plus tard : sa convocation part au plus tard le ${day(found.lastSending)}${own ? ', ou celle-ci se tient en un seul lieu' : ''}.`
        : `No other meeting in one place has been held or called for ${period}. Hold one by ${day(to)} and send its notice by ${day(found.lastSending)}${own ? ', or hold this meeting in one place' : ''}.`;
    case 'too_late':
      return fr
        ? `Aucune séance en un seul lieu n’est tenue ni convoquée pour ${period}, et une convocation ordinaire partie aujourd’hui arriverait trop tard : ${own ? 'tenez celle-ci en un seul lieu, ou convoquez' : 'il reste à convoquer'} en urgence.`
        : `No meeting in one place has been held or called for ${period}, and it is too late for an ordinary notice. ${own ? 'Hold this one in one place, or call' : 'Call'} an urgent meeting.`;
    case 'missed':
      return fr
        ? `Aucune séance ne s’est tenue en un seul lieu dans ${period}, d’après les séances connues ici.`
        : `No meeting in one place is recorded for ${period}.`;
  }
}
