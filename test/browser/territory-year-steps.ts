// The tasks of a territory's year, in the words of docs/guides/territory.fr.md. All companies and people are fictitious.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { agendaWords } from '#events/agenda/messages.ts';
import { attendanceWords } from '#events/attendance/messages.ts';
import { eventWords } from '#events/core/messages.ts';
import { eventFormFields } from '#events/editing/form.rules.ts';
import { editWords } from '#events/editing/messages.ts';
import { registrationWords } from '#events/registrations/messages.ts';
import { editorWords } from '#kit/questionnaire/editor/messages.ts';
import { importWords } from '#register/actors/sources/messages.ts';
import { memberWords } from '#register/community/memberships/messages.ts';
import {
  answerWords,
  campaignWords,
  invitationWords,
  questionnaireWords,
} from '#register/for-companies/survey/messages.ts';
import { reportWords } from '#reports/core/messages.ts';
import { companies, emailOf } from '../harness/company-names.ts';
import { answerSurvey } from '../harness/survey-steps.ts';
import type { Visitor } from '../harness/visitor.ts';
import { untilDone } from '../journey/register.ts';
import type { Upload, User } from '../journey/user.ts';

const guide = readFileSync(new URL('../../docs/guides/territory.fr.md', import.meta.url), 'utf8');

/** A link, button or label that the guide prints in bold. */
export function bold(words: string): string {
  assert.ok(guide.includes(`**${words}**`), `the guide lacks ${words}`);
  return words;
}

const csv = (lines: readonly string[]): Upload => ({
  name: 'liste.csv',
  type: 'text/csv',
  bytes: Buffer.from(lines.join('\n')),
});

export async function importCompanies(team: User): Promise<void> {
  const rows = companies.map((name, rank) => `${name};${rank % 4 ? 'Start-up' : 'PME'};${emailOf(name)}`);
  await team.follow(bold('Importer un tableur'));
  await team.submit(bold('Envoyer le fichier'), {
    Fichier: csv(['Nom;Type;E-mail', ...rows]),
    [importWords.originOwn.fr]: true,
  });
  await team.submit(bold('Aperçu'));
  await untilDone(team);
  await team.submit(/^Importer : 200 organisations créées/);
  await untilDone(team);
}

export async function importMembers(team: User, members: readonly string[]): Promise<void> {
  await team.goTo(bold('Adhérents'));
  await team.follow(bold('Importer des adhésions'));
  await team.submit(bold('Continuer'), {
    Fichier: csv(['Organisation;Cotisation;Payé', ...members.map((name) => `${name};150;oui`)]),
  });
  await team.submit(memberWords.importCount.fr(members.length));
  team.sees(`${members.length} adhérents`);
}

/** The team publishes an event, these people register from the public site, and the first of them comes. */
export async function holdEvent(
  team: User,
  visitor: User,
  day: string,
  guests: readonly string[],
): Promise<void> {
  const title = `Forum ${day.slice(0, 4)}`;
  await team.goTo(bold('Événements'));
  await team.follow(bold('Créer un événement'));
  await team.submit(editWords.steps.fr.publish, {
    [eventFormFields.title.label.fr]: title,
    [eventWords.date.fr]: day,
    [eventFormFields.hour.label.fr]: '18:00',
    [eventFormFields.own.label.fr]: 'La Criée, Lannion',
  });
  for (const guest of guests) {
    await visitor.open('/');
    await visitor.follow('Agenda', title);
    await visitor.submit(agendaWords.register.fr, {
      [registrationWords.name.fr]: `${guest} Fictif`,
      [registrationWords.email.fr]: emailOf(guest),
    });
  }
  await team.follow(bold('Pointer les présences'));
  await team.submit(attendanceWords.checkIn.fr);
  team.sees(attendanceWords.tally.fr(1, guests.length));
}

const question = 'Embauches prévues';

export async function createSurvey(team: User): Promise<void> {
  await team.goTo(bold('Rapports et chiffres'), bold('Collecte des chiffres'), bold('Enquête annuelle'));
  await team.follow(bold('Créer une enquête'));
  await team.submit(campaignWords.save.fr);
  await team.follow(campaignWords.questions.fr);
  await team.follow(editorWords.add.fr('question'));
  await team.submit(editorWords.save.fr, {
    [editorWords.labelOf.fr('question')]: question,
    [editorWords.type.fr]: 'Nombre',
    [editorWords.required.fr]: false,
  });
  await team.goTo(bold('Rapports et chiffres'), bold('Collecte des chiffres'), bold('Enquête annuelle'));
  await team.follow('Enquête annuelle 20');
}

export async function copySurvey(team: User): Promise<void> {
  await team.goTo(bold('Rapports et chiffres'), bold('Collecte des chiffres'), bold('Enquête annuelle'));
  await team.follow(bold('Copier pour l’année suivante'));
  await team.submit(campaignWords.save.fr);
}

export async function inviteAll(team: User): Promise<void> {
  await team.follow(bold('Inviter tout l’annuaire'));
  team.sees(invitationWords.counts.fr(200, 0));
  await team.submit(invitationWords.send.fr);
}

export async function answerOnPage(company: User, headcount: number): Promise<void> {
  await company.submit(questionnaireWords.send.fr, {
    Effectif: String(headcount),
    'Fonds levés': '1 500 000',
    [`${question} (facultatif)`]: '2',
    [questionnaireWords.author.fr]: 'Maël Fictif',
    [questionnaireWords.email.fr]: 'mael@exemple.invalid',
  });
  company.sees('Une réponse a été enregistrée');
}

/** Each company plans one hire. The first three keep their headcount confidential. */
export async function answerOverHttp(
  visitor: Visitor,
  links: readonly string[],
  headcount: number,
): Promise<void> {
  for (const [rank, link] of links.entries()) {
    const confidential = rank < 3 ? ['headcount'] : [];
    const typed = { headcount: String(rank < 3 ? 7001 + rank : headcount), reply13: '1', confidential };
    assert.equal((await answerSurvey(visitor, link, typed)).status, 303);
  }
}

export async function remindOthers(team: User, waiting: number): Promise<void> {
  await team.follow(bold('Relancer les contacts sans réponse'));
  team.sees(invitationWords.counts.fr(waiting, 0));
  await team.submit(invitationWords.send.fr);
}

export async function acceptAnswers(team: User, count: number): Promise<void> {
  await team.follow(bold('Réponses'), bold('Examiner les réponses en attente'));
  await team.submit(bold('Accepter'));
  team.sees(answerWords.accepted.fr(count));
}

export async function publishReport(team: User): Promise<void> {
  await team.goTo(bold('Rapports et chiffres'), bold('Rapports'));
  await team.follow(bold('Créer un rapport'));
  await team.submit(bold('Enregistrer et voir l’aperçu'));
  await team.follow('Édito');
  await team.submit(bold('Enregistrer et voir l’aperçu'), {
    'Édito, en français': 'Une année de rencontres.',
  });
  await team.submit(bold('Publier le rapport'));
  await team.submit(bold('Oui, publier'));
}

/** Answers the text of each figure of the public report, by its label. */
export async function readReport(reader: User, year: number): Promise<Record<string, string>> {
  await reader.open('/');
  await reader.follow(reportWords.reports.fr, reportWords.title.fr(year));
  reader.sees('Une année de rencontres.');
  assert.doesNotMatch(reader.text, /\b7 ?00[123]\b/);
  const cards = reader.root.querySelectorAll('.report-figures > li').map((card) => {
    const [label = '', ...lines] = card
      .querySelectorAll('.report-label, .report-number, .report-detail')
      .map((part) => part.text.replace(/\s+/g, ' ').trim());
    return [label, lines.join(' | ')];
  });
  return Object.fromEntries(cards);
}
