import { letterWords } from '#intake/public.ts';
import { de } from '#kit/base/grammar.ts';
import type { Lang, Said } from '#kit/base/i18n.ts';
import { type TranslatedMail, translatedMail } from '#kit/base/mail-text.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { worded } from '#kit/http/objection.ts';
import { labelRequestWords } from '../../core/label-request.messages.ts';
import type { DecisionOutcome } from '../../model/advice.rules.ts';
import type { CallContent } from '../../model/call-content.rules.ts';
import type { AppealClock } from './appeal-clock.rules.ts';
import type { DecisionText, DraftedAct } from './decision.rules.ts';
import { decisionName, reasonHeading } from './names.messages.ts';
import { noticeWords } from './team.messages.ts';

/** Lines that are null are left out. */
function mailOf(subject: Said, lines: readonly (Said | null)[], link: Said): TranslatedMail {
  const said = lines.filter((line) => line !== null);
  const mail = translatedMail((lang) => ({
    subject: subject[lang],
    body: [...said.map((line) => line[lang]), link[lang]].join('\n\n'),
  }));
  return { ...mail, subject: `${subject.fr} / ${subject.en}` };
}

/** The messages to the team. */
const mails = {
  intended: {
    subject: {
      fr: (title: string) => `Décision envisagée sur ${title} : votre réponse est attendue`,
      en: (title: string) => `Proposed decision on ${title}: your reply is requested`,
    },
    body: {
      fr: (outcome: string, day: string) =>
        `L’autorité envisage cette décision : ${outcome}. Rien n’est décidé. Vous pouvez répondre jusqu’au ${day} inclus ; aucune décision défavorable n’est prise avant votre réponse ou la fin de ce délai.`,
      en: (outcome: string, day: string) =>
        `The authority is considering this decision: ${outcome}. Nothing has been decided yet. You can reply up to and including ${day}. No unfavourable decision will be taken before you reply or that deadline passes.`,
    },
  },
  taken: {
    subject: {
      fr: (title: string) => `Décision sur ${title}`,
      en: (title: string) => `Decision on ${title}`,
    },
    body: {
      fr: (outcome: string, day: string) => `Décision du ${day} : ${outcome}.`,
      en: (outcome: string, day: string) => `Decision of ${day}: ${outcome}.`,
    },
  },
  appeal: {
    subject: {
      fr: (title: string) => `Réponse à votre recours sur ${title}`,
      en: (title: string) => `Reply to your appeal about ${title}`,
    },
    upheld: { fr: 'Votre recours gracieux est accueilli.', en: 'Your informal appeal is upheld.' },
    dismissed: { fr: 'Votre recours gracieux est rejeté.', en: 'Your informal appeal is dismissed.' },
  },
  suspension: {
    subject: {
      fr: (title: string) => `Le label ${de(title)}`,
      en: (title: string) => `Label status: ${title}`,
    },
    suspended: { fr: 'Le label est suspendu.', en: 'The label is suspended.' },
    suspension_lifted: {
      fr: 'La suspension du label est levée.',
      en: 'The suspension of the label is lifted.',
    },
  },
  byLetter: {
    fr: 'Ce message vous notifie la décision : conservez-le. Vous ne pouvez pas déposer de recours sur ce site. Écrivez à l’autorité qui a décidé, de préférence par lettre recommandée avec avis de réception, ou au tribunal, en joignant ce message.',
    en: 'This message is your official notice of the decision. Please keep it. You cannot appeal on this site. Write to the deciding authority, preferably by registered letter with proof of delivery, or to the court, and enclose this message.',
  },
  dropped: {
    fr: 'L’autorité renonce au retrait qu’elle envisageait.',
    en: 'The authority is no longer considering withdrawing the label.',
  },
  received: {
    subject: {
      fr: (title: string) => `L’équipe ${de(title)} vous a écrit`,
      en: (title: string) => `New message from the ${title} team`,
    },
    reply: {
      fr: 'L’équipe a répondu au projet de décision.',
      en: 'The team has replied to the proposed decision.',
    },
    in_time: {
      fr: 'L’équipe a formé un recours gracieux. Sans réponse dans les deux mois, il est réputé rejeté.',
      en: 'The team has made an informal appeal. It is deemed dismissed if there is no reply within two months.',
    },
    out_of_time: {
      fr: 'L’équipe a envoyé un recours hors délai. Il est conservé comme un simple courrier.',
      en: 'The team sent an appeal after the deadline. It is kept as ordinary correspondence.',
    },
  },
  awaited: {
    subject: {
      fr: (title: string) => `Décision à approuver ou signer\u00a0: ${title}`,
      en: (title: string) => `Decision to approve or sign: ${title}`,
    },
    one: {
      fr: 'Un projet de décision attend votre approbation ou votre signature.',
      en: 'A draft decision is waiting for your approval or signature.',
    },
    severalSubject: {
      fr: 'Décisions de label à approuver ou signer',
      en: 'Label decisions to approve or sign',
    },
    several: {
      fr: 'Des projets de décision attendent votre approbation ou votre signature.',
      en: 'Draft decisions are waiting for your approval or signature.',
    },
  },
  read: { fr: 'À lire ici :', en: 'Read it here:' },
} as const;

interface Message {
  readonly subject: string;
  readonly body: string;
}
/** What the message is about, and where to read the rest: an address in each language. */
export interface MailPlace {
  readonly title: Said;
  readonly link: Said;
}
type Told = DecisionText & { readonly outcome: DecisionOutcome };

/** An unfavourable decision is intended: why, and until when to answer (JRY-25). */
export function intendedMail(
  place: MailPlace,
  call: Pick<CallContent, 'criteria'>,
  text: Told,
  lastDay: string,
): Message {
  const outcome = said((lang) => decisionName(text.outcome, text.label, lang));
  const first = said((lang) => mails.intended.body[lang](outcome[lang], formatPartialDate(lastDay, lang)));
  return mail(place, mails.intended.subject, [first, ...reasonLines(call, text)]);
}

export interface ActDates {
  readonly at: Date;
  readonly until: string | null;
  readonly appealUntil: string;
}

export type ActLabels = Pick<DraftedAct, 'label' | 'insteadOf'>;

/** What is decided, and until when the label is held. */
export function outcomeLines(
  outcome: DecisionOutcome,
  { at, until, label, insteadOf }: ActDates & ActLabels,
): Said[] {
  return [
    said((lang) => mails.taken.body[lang](decisionName(outcome, label, lang), formatDay(at, lang))),
    ...(insteadOf ? [said((lang) => labelRequestWords.askedIs[lang](insteadOf.name[lang]))] : []),
    ...(until === null ? [] : [said((lang) => noticeWords.until[lang](formatPartialDate(until, lang)))]),
  ];
}

/** The decision: outcome, reasons per criterion, recommendations, who signed, how to appeal and until when (R421-5 CJA). */
export function takenMail(
  place: MailPlace,
  call: Pick<CallContent, 'criteria'>,
  text: Told,
  act: ActDates & ActLabels & { readonly signatory: Said },
): Message {
  return mail(place, mails.taken.subject, [
    ...outcomeLines(text.outcome, act),
    ...reasonLines(call, text),
    said((lang) => worded(letterWords.signedBy, { text: act.signatory[lang] }, lang)),
    ...appealLines(act.appealUntil),
  ]);
}

/** The same from a template, in that template's language for everybody. */
export function letterMail(
  { title, link }: MailPlace,
  letter: { readonly lang: Lang; readonly text: string },
): Message {
  const { lang, text } = letter;
  return {
    subject: mails.taken.subject[lang](title[lang]),
    body: `${text}\n\n${mails.read[lang]} ${link[lang]}`,
  };
}

/** The answer to an appeal; one that dismisses it says until when the court may be asked (R421-5 CJA). */
export function appealMail(place: MailPlace, clock: AppealClock, reasons: string): Message {
  const court = clock.kind === 'dismissed' ? courtLine(clock.courtUntil) : null;
  const answer = clock.kind === 'upheld' ? mails.appeal.upheld : mails.appeal.dismissed;
  return mail(place, mails.appeal.subject, [answer, same(reasons), court]);
}

/** A suspension, which may be contested too, or its end. */
export function suspensionMail(
  place: MailPlace,
  event: 'suspended' | 'suspension_lifted',
  reasons: string,
  appealUntil: string,
): Message {
  const appeals = event === 'suspended' ? [...appealLines(appealUntil), mails.byLetter] : [];
  return mail(place, mails.suspension.subject, [mails.suspension[event], same(reasons), ...appeals]);
}

/** A label put back in play, renewed or not: until when it is held, or until when the refusal may be contested (R421-5 CJA). */
export function labelActMail(
  place: MailPlace,
  basis: Said,
  until: string | null,
  appealUntil: string | null,
): Message {
  return mail(place, mails.suspension.subject, [
    basis,
    until === null ? null : said((lang) => noticeWords.until[lang](formatPartialDate(until, lang))),
    ...(appealUntil === null ? [] : [...appealLines(appealUntil), mails.byLetter]),
  ]);
}

export function droppedMail(place: MailPlace): Message {
  return mail(place, mails.suspension.subject, [mails.dropped]);
}

/** To the authority: that the team wrote, and where to read it; not what it wrote. */
export function receivedMail(place: MailPlace, what: 'reply' | 'in_time' | 'out_of_time'): Message {
  return mail(place, mails.received.subject, [mails.received[what]]);
}

export function awaitedMail(place: MailPlace): Message {
  return mail(place, mails.awaited.subject, [mails.awaited.one]);
}

export function severalAwaitedMail(link: Said): Message {
  return mailOf(mails.awaited.severalSubject, [mails.awaited.several, mails.read], link);
}

/** The two ways to contest a decision, each with its last day and its article. */
export function appealLines(lastDay: string): readonly Said[] {
  return [said((lang) => noticeWords.informal[lang](formatPartialDate(lastDay, lang))), courtLine(lastDay)];
}

function courtLine(lastDay: string): Said {
  return said((lang) => noticeWords.court[lang](formatPartialDate(lastDay, lang)));
}

export function reasonLines(call: Pick<CallContent, 'criteria'>, text: Told): Said[] {
  const { reasons, considerations, recommendations } = text;
  const lines = reasons.map((one) => {
    const heading = one.weighs === 'for' ? noticeWords.reasonsFor : noticeWords.reasonsAgainst;
    return {
      fr: `${heading.fr} (${reasonHeading(call, one.criterion, 'fr')}) : ${one.text}`,
      en: `${heading.en} (${reasonHeading(call, one.criterion, 'en')}): ${one.text}`,
    };
  });
  const more = recommendations.map((one) => `- ${one}`).join('\n');
  return [
    ...lines,
    ...(considerations === '' ? [] : [same(considerations)]),
    ...(more === '' ? [] : [said((lang) => `${noticeWords.recommendations[lang]}\n${more}`)]),
  ];
}

function mail(
  { title, link }: MailPlace,
  subject: Said<(title: string) => string>,
  lines: readonly (Said | null)[],
): Message {
  const read = said((lang) => `${mails.read[lang]} ${link[lang]}`);
  return mailOf(
    said((lang) => subject[lang](title[lang])),
    lines,
    read,
  );
}

function said(write: (lang: 'fr' | 'en') => string): Said {
  return { fr: write('fr'), en: write('en') };
}

/** What somebody wrote is given in the language they wrote it in. */
function same(text: string): Said {
  return { fr: text, en: text };
}
