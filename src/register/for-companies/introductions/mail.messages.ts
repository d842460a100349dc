// The text of each mail. `url` is its recipient's personal link.

import { counted, de } from '#kit/base/grammar.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import type { MailText } from '#kit/base/mail-text.ts';
import type { MeetingNews, TradeShow } from '#kit/context/trade-show.ts';
import { formatDay } from '#kit/dates/instant.ts';
import type { Introduction, IntroductionRequest, Side, WithSender } from './rules.ts';

export const mailWords = {
  subject: {
    fr: (name: string) => `Demande de mise en relation avec ${name}`,
    en: (name: string) => `Request for an introduction to ${name}`,
  },
  forwarded: {
    fr: 'L’équipe a transmis votre demande. L’organisation vous écrira directement si elle souhaite y donner suite.',
    en: 'The team forwarded your request. The organisation will write to you directly if it is interested.',
  },
  declined: { fr: 'L’équipe n’a pas transmis votre demande.', en: 'The team did not forward your request.' },
  reopened: {
    fr: 'L’équipe a annulé sa décision, et votre demande est de nouveau à l’étude. Les réponses déjà reçues restent valables.',
    en: 'The team has undone its decision, and is considering your request again. Any answer that you already have still stands.',
  },
  withdrawn: {
    fr: 'Cette demande est retirée. Vous n’avez pas à y répondre.',
    en: 'This request has been withdrawn. You do not need to answer it.',
  },
  unlisted: {
    fr: 'une organisation qui n’est plus dans l’annuaire',
    en: 'an organisation that is no longer in the directory',
  },
  wrote: {
    fr: (author: string, company: string) =>
      `${author} a vu la page ${de(company)} dans notre annuaire et souhaite vous contacter. Voici son message :`,
    en: (author: string, company: string) =>
      `${author} saw ${company} in our directory and would like to get in touch. Here is their message:`,
  },
  wouldMeet: {
    fr: (author: string, company: string) =>
      `${author} demande un rendez-vous avec ${company}. Voici son message :`,
    en: (author: string, company: string) =>
      `${author} is asking for a meeting with ${company}. Here is their message:`,
  },
  stand: {
    fr: (company: string, stand: string) => `${company} : stand ${stand}`,
    en: (company: string, stand: string) => `${company}: stand ${stand}`,
  },
  cancelled: { fr: 'Cette mission est annulée.', en: 'This mission is cancelled.' },
  yourMeeting: {
    fr: (names: string) => `Cela concerne votre demande de rendez-vous avec : ${names}. Pour la revoir :`,
    en: (names: string) => `This concerns your request for a meeting with: ${names}. To see it again:`,
  },
  theirMeeting: {
    fr: (name: string) => `Cela concerne votre rendez-vous avec ${name}. Pour revoir sa demande :`,
    en: (name: string) => `This concerns your meeting with ${name}. To see their request again:`,
  },
  waitsSubject: {
    fr: 'Une demande de rendez-vous vous attend',
    en: 'A request for a meeting is waiting for you',
  },
  waitsElsewhereSubject: {
    fr: 'Demande de rendez-vous pour votre délégation',
    en: 'A request for a meeting with your delegation',
  },
  waitsElsewhere: {
    fr: (names: string, territory: string) =>
      `Un visiteur demande un rendez-vous avec : ${names}. Sa demande attend l’équipe de ${territory}, qui tient cet annuaire et peut seule la lire et la transmettre. Elle est prévenue. Répondez à ce message pour lui écrire.`,
    en: (names: string, territory: string) =>
      `A visitor is asking for a meeting with: ${names}. The request is waiting for the ${territory} team, which keeps that directory and alone can read and forward it. It has been told. Reply to this message to write to it.`,
  },
  waits: {
    fr: (names: string) =>
      `Un visiteur demande un rendez-vous avec : ${names}. Sa demande n’a pas encore été transmise. Pour la lire et la transmettre :`,
    en: (names: string) =>
      `A visitor is asking for a meeting with: ${names}. The request has not been passed on yet. To read and forward it:`,
  },
  replyDirectly: {
    fr: (email: string) =>
      `Pour lui répondre, écrivez à ${email}. Nous ne lui avons pas donné vos coordonnées, et son identité n’a pas été vérifiée.`,
    en: (email: string) =>
      `To reply, write to ${email}. We have not given them your contact details, and their identity has not been checked.`,
  },
  confirmSubject: {
    fr: 'Confirmez votre demande de mise en relation',
    en: 'Confirm your request for an introduction',
  },
  confirm: {
    fr: (count: number) =>
      `Une mise en relation avec ${counted(count, 'fr', 'organisation')} de notre annuaire a été demandée avec votre adresse. Pour la confirmer, ouvrez ce lien :`,
    en: (count: number) =>
      `An introduction to ${counted(count, 'en', 'organisation')} in our directory was requested with your address. To confirm it, open this link:`,
  },
  keepLink: {
    fr: 'Gardez ce lien : il montre ensuite les réponses, et permet de retirer la demande ou d’effacer vos données.',
    en: 'Keep this link: it will show the answers, and lets you withdraw the request or erase your data.',
  },
  notYou: {
    fr: (days: number) =>
      `Si ce n’est pas vous, ignorez ce message. Rien n’est transmis, et la demande est effacée dans ${days} jours.`,
    en: (days: number) =>
      `If this was not you, ignore this message. Nothing is passed on, and the request is erased in ${days} days.`,
  },
  proposed: {
    fr: (person: string, company: string) =>
      `Notre équipe propose de mettre ${company} en relation avec ${person} :`,
    en: (person: string, company: string) => `Our team would like to introduce ${person} to ${company}:`,
  },
  answerHere: { fr: 'Acceptez ou déclinez sur cette page :', en: 'Accept or decline on this page:' },
  answerEffect: {
    fr: 'Vos adresses ne sont échangées que si vous acceptez. La même page permet de refuser toutes les demandes.',
    en: 'Your addresses are exchanged only if you accept. On the same page you can refuse all requests.',
  },
  newsSubject: { fr: 'Votre demande de mise en relation', en: 'Your request for an introduction' },
  sentTo: {
    fr: (names: string) => `L’équipe a transmis votre demande à : ${names}. Vous recevrez chaque réponse.`,
    en: (names: string) => `The team has forwarded your request to: ${names}. You will get each answer.`,
  },
  notSentTo: {
    fr: (names: string) => `L’équipe n’a pas transmis votre demande à : ${names}.`,
    en: (names: string) => `The team did not forward your request to: ${names}.`,
  },
  offerSubject: { fr: 'Une mise en relation pour vous', en: 'An introduction for you' },
  offered: {
    fr: (names: string) =>
      `Notre équipe a proposé de vous mettre en relation avec : ${names}. Votre adresse n’est donnée qu’aux organisations qui acceptent.`,
    en: (names: string) =>
      `Our team has offered to introduce you to: ${names}. Your address is given only to those that accept.`,
  },
  follow: {
    fr: 'Pour voir les réponses, retirer la demande ou effacer vos données :',
    en: 'To see the answers, withdraw the request or erase your data:',
  },
  acceptedSubject: {
    fr: (name: string) => `Mise en relation acceptée : ${name}`,
    en: (name: string) => `Introduction accepted: ${name}`,
  },
  acceptedBy: {
    fr: (name: string) => `${name} accepte la mise en relation.`,
    en: (name: string) => `${name} has accepted the introduction.`,
  },
  writeTo: {
    fr: (email: string) => `Vous pouvez écrire à ${email}, qui a aussi reçu votre adresse.`,
    en: (email: string) => `You can write to ${email}, who now has your address too.`,
  },
  throughTeam: {
    fr: 'Répondez à ce message pour obtenir ses coordonnées auprès de l’équipe.',
    en: 'Reply to this message to get its contact details from the team.',
  },
  declinedBy: {
    fr: (name: string) => `${name} ne souhaite pas donner suite à votre demande.`,
    en: (name: string) => `${name} has declined your request.`,
  },
  introduced: {
    fr: (person: string, company: string) => `${company} est maintenant en relation avec ${person}.`,
    en: (person: string, company: string) => `${company} has now been introduced to ${person}.`,
  },
  seeRequest: { fr: 'Pour revoir la demande :', en: 'To see the request again:' },
  reminderSubject: {
    fr: (subject: string) => `Rappel : ${subject}`,
    en: (subject: string) => `Reminder: ${subject}`,
  },
  reminder: {
    fr: (day: string) =>
      `Cette demande attend votre réponse. Sans réponse, elle sera close le ${day}. Nous ne vous relancerons plus.`,
    en: (day: string) =>
      `This request is waiting for your answer. Without one, it will be closed on ${day}. We will not remind you again.`,
  },
  closedSubject: {
    fr: 'Votre demande de mise en relation est restée sans réponse',
    en: 'Your request for an introduction was not answered',
  },
  closed: {
    fr: (names: string) =>
      `Nous n’avons pas reçu de réponse de : ${names}. La demande est close, et votre adresse n’a pas été transmise. Vous pouvez répondre à ce message pour demander conseil à notre équipe.`,
    en: (names: string) =>
      `We have had no answer from: ${names}. The request is closed, and your address was not passed on. You can reply to this message to ask our team for help.`,
  },
  outcomeSubject: {
    fr: 'Qu’a donné votre mise en relation ?',
    en: 'What came of your introduction?',
  },
  outcomeQuestion: {
    fr: (names: string) =>
      `Il y a un mois, nous vous avons mis en relation avec : ${names}. Qu’en est-il sorti : rien, un rendez-vous, un contrat, un investissement ? Répondez en un clic sur cette page :`,
    en: (names: string) =>
      `A month ago we introduced you to: ${names}. What came of it: nothing, a meeting, a contract, an investment? Answer in one click on this page:`,
  },
  meetingQuestion: {
    fr: (names: string) =>
      `À cette occasion, nous vous avons mis en relation avec : ${names}. Qu’en est-il sorti : rien, un rendez-vous, un contrat, un investissement ? Répondez en un clic sur cette page :`,
    en: (names: string) =>
      `For this event, we introduced you to: ${names}. What came of it: nothing, a meeting, a contract, an investment? Answer in one click on this page:`,
  },
  outcomeUse: {
    fr: 'Seule notre équipe lit votre réponse. Les totaux publiés ne nomment personne. Nous ne vous relancerons pas.',
    en: 'Only our team reads your answer. Published totals name nobody. We will not ask again.',
  },
} as const;

/** A visitor is no longer told the name of a company that became team-only. */
export function nameForVisitor(row: Introduction, lang: Lang): string {
  return row.isPublic ? row.company : mailWords.unlisted[lang];
}

export function senderText({ name, organisation }: IntroductionRequest): string {
  return organisation ? `${name} (${organisation})` : name;
}

function quoted({ message }: IntroductionRequest): string {
  return message.replace(/^/gm, '> ');
}

function namesOf(rows: readonly Introduction[], lang: Lang): string {
  return rows.map((row) => nameForVisitor(row, lang)).join(', ');
}

function mail(subject: string, ...paragraphs: readonly string[]): MailText {
  return { subject, body: paragraphs.filter(Boolean).join('\n\n') };
}

/** Opens with the show, its dates and these companies' stands. Until they answer, the subject names it too. */
export function withShow(
  text: MailText,
  show: TradeShow | null,
  rows: readonly Introduction[],
  lang: Lang,
): MailText {
  if (!show) return text;
  const stands = rows.flatMap(({ slug, company }) => {
    const stand = show.stands.get(slug);
    return stand ? mailWords.stand[lang](company, stand) : [];
  });
  const details = show.isCancelled ? [mailWords.cancelled[lang]] : stands;
  const heading = [`${show.name[lang]} · ${show.whereAndWhen[lang]}`, ...details].join('\n');
  const namesShow = rows.some((row) => row.answer === null) && !text.subject.includes(show.name[lang]);
  return mail(namesShow ? `${text.subject} (${show.name[lang]})` : text.subject, heading, text.body);
}

/** To the team. It holds nothing about the visitor, so an erasure need not find it. */
export function waitingMail(rows: readonly Introduction[], lang: Lang, url: string): MailText {
  const w = inLang(mailWords, lang);
  return mail(w.waitsSubject, w.waits(rows.map((row) => row.company).join(', ')), url);
}

/** To the team of a mission, about delegates of another territory. It holds nothing about the visitor either. */
export function waitingElsewhereMail(
  rows: readonly Introduction[],
  territory: string,
  lang: Lang,
  url: string,
): MailText {
  const w = inLang(mailWords, lang);
  return mail(
    w.waitsElsewhereSubject,
    w.waitsElsewhere(rows.map((row) => row.company).join(', '), territory),
    url,
  );
}

export type WriteMail = (lang: Lang, url: string) => MailText;

/** Anybody can have it sent to any address, so it holds nothing that the visitor typed. */
export function confirmationMail(companyCount: number, days: number): WriteMail {
  return (lang, url) => {
    const w = inLang(mailWords, lang);
    return mail(w.confirmSubject, w.confirm(companyCount), url, w.keepLink, w.notYou(days));
  };
}

/** To the company, without the visitor's address. */
export function requestMail({ sender, company, isFromTeam, mission }: WithSender): WriteMail {
  return (lang, url) => {
    const w = inLang(mailWords, lang);
    const fromVisitor = mission ? w.wouldMeet : w.wrote;
    const opening = (isFromTeam ? w.proposed : fromVisitor)(senderText(sender), company);
    return mail(w.subject(company), opening, quoted(sender), w.answerHere, url, w.answerEffect);
  };
}

/** To the company, for a request whose address nobody confirmed. */
export function forwardedMail({ sender, company }: WithSender, lang: Lang): MailText {
  const w = inLang(mailWords, lang);
  const opening = w.wrote(senderText(sender), company);
  return mail(w.subject(company), opening, quoted(sender), w.replyDirectly(sender.email));
}

export function decisionMail(rows: readonly Introduction[], isForwarded: boolean, note: string): WriteMail {
  return (lang, url) => {
    const w = inLang(mailWords, lang);
    return mail(
      w.newsSubject,
      (isForwarded ? w.sentTo : w.notSentTo)(namesOf(rows, lang)),
      note,
      w.follow,
      url,
    );
  };
}

/** To the person whom the team introduces. */
export function offerMail(rows: readonly Introduction[]): WriteMail {
  return (lang, url) => {
    const w = inLang(mailWords, lang);
    return mail(w.offerSubject, w.offered(namesOf(rows, lang)), w.follow, url);
  };
}

/** To the visitor. */
export function answerMail(row: Introduction): WriteMail {
  return (lang, url) => {
    const w = inLang(mailWords, lang);
    const name = nameForVisitor(row, lang);
    if (row.answer !== 'accepted') return mail(w.subject(name), w.declinedBy(name), w.follow, url);
    const next = row.contactEmail ? w.writeTo(row.contactEmail) : w.throughTeam;
    return mail(w.acceptedSubject(name), `${w.acceptedBy(name)} ${next}`, w.follow, url);
  };
}

/** To the company that accepted. */
export function exchangeMail({ sender, company }: WithSender): WriteMail {
  return (lang, url) => {
    const w = inLang(mailWords, lang);
    const opening = `${w.introduced(senderText(sender), company)} ${w.writeTo(sender.email)}`;
    return mail(w.acceptedSubject(company), opening, quoted(sender), w.seeRequest, url);
  };
}

export function outcomeMail(names: readonly string[], show: TradeShow | null): WriteMail {
  return (lang, url) => {
    const w = inLang(mailWords, lang);
    const question = (show ? w.meetingQuestion : w.outcomeQuestion)(names.join(', '));
    return mail(w.outcomeSubject, question, url, w.outcomeUse);
  };
}

export function reminderMail(row: WithSender, closesAt: Date): WriteMail {
  return (lang, url) => {
    const w = inLang(mailWords, lang);
    const { subject, body } = requestMail(row)(lang, url);
    return mail(w.reminderSubject(subject), w.reminder(formatDay(closesAt, lang)), body);
  };
}

/** To the visitor. */
export function closingMail(rows: readonly Introduction[]): WriteMail {
  return (lang, url) => {
    const w = inLang(mailWords, lang);
    return mail(w.closedSubject, w.closed(namesOf(rows, lang)), w.seeRequest, url);
  };
}

export function showNewsMail(news: MeetingNews, rows: readonly WithSender[], side: Side): WriteMail {
  return (lang, url) => {
    const w = inLang(mailWords, lang);
    const sentences = new Set(rows.map((row) => news.text(nameForVisitor(row, lang), lang)));
    const meeting =
      side === 'visitor'
        ? w.yourMeeting(namesOf(rows, lang))
        : w.theirMeeting(rows.map((row) => senderText(row.sender)).join(', '));
    return mail(news.subject[lang], ...sentences, meeting, url);
  };
}
