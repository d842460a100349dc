// Records that the example lacks, made through forms on a running program so that the page benchmark can read their pages.

import { randomUUID } from 'node:crypto';
import sharp from 'sharp';
import { rehearsalIbans } from '#funding/example/example.ts';
import { exampleId } from '#kit/base/ids.ts';
import { outsideVoteWords } from '#label/candidature/team/outside-vote.messages.ts';
import { externalWords } from '#label/elsewhere/external/messages.ts';
import { invitationWords } from '#register/for-companies/survey/messages.ts';
import { saveForm } from '../test/harness/actor-steps.ts';
import { camt053 } from '../test/harness/bank-statement.ts';
import { linkTo, press, upload } from '../test/harness/bank-steps.ts';
import { criteriaFields, writeRules } from '../test/harness/champions-steps.ts';
import { openLink } from '../test/harness/claim-steps.ts';
import { path as committee, id as proposed } from '../test/harness/committee-file.ts';
import { publishEvent } from '../test/harness/community-steps.ts';
import {
  addItem,
  convene,
  draftSitting,
  type PlanTyped,
  personalLinks,
} from '../test/harness/convocation-steps.ts';
import { sendFacts } from '../test/harness/fact-steps.ts';
import { rehearsalDesk, rehearsalFile } from '../test/harness/filed-candidature.ts';
import { fills } from '../test/harness/funding-steps.ts';
import { confirmImport, judgeList } from '../test/harness/import-steps.ts';
import { dossierSlug } from '../test/harness/jury-rows.ts';
import { entrust, place, seat, session } from '../test/harness/jury-steps.ts';
import { inviteLetter, letters, signLetter } from '../test/harness/letter-steps.ts';
import { batchPreview } from '../test/harness/logo-steps.ts';
import { mergeProfiles } from '../test/harness/merge-steps.ts';
import { addPage, publishPage } from '../test/harness/page-steps.ts';
import { addKey, allKeys, ownKeys } from '../test/harness/passkey-steps.ts';
import { rehearsal, seatsFrom } from '../test/harness/rehearsal.ts';
import { draftReport, publishReport } from '../test/harness/report-steps.ts';
import { siteVisits, withVisit } from '../test/harness/site-visit-steps.ts';
import { answerSurvey, askToBeListed, createSurvey, downloadLinks } from '../test/harness/survey-steps.ts';
import type { SeenPage, Visitor } from '../test/harness/visitor.ts';
import { addEndpoint } from '../test/harness/webhook-receiver.ts';
import {
  applying,
  bulkDecision,
  followUp,
  inDays,
  inOutreach,
  pastAwards,
  pastLabels,
  publishCommitments,
  simulation,
} from './pages-programme-records.ts';
import { linksIn, type Site } from './pages-readers.ts';

type Steps = (site: Site) => Promise<SeenPage[]>;

/**
 * Each stage answers the addresses of its new records' pages, and of the pages that they link to. Steps that fail are reported, and
 * their pages are then among those not measured.
 */
export const recordStages = [
  [
    inRegister,
    inSurvey,
    inCommunity,
    externalCall,
    inCouncil,
    outsideVote,
    inLabel,
    inFunding,
    inAccounts,
    onSite,
  ],
  [heldSitting, beforeJury, summaryFirst, fundCommittee, inOutreach, pastLabels, applying],
  [ownWords, sharedSiren, simulation, publishCommitments, followUp, pastAwards, bulkDecision, adoptedMinutes],
].map((stage: readonly Steps[]) => async (site: Site, say: (line: string) => void): Promise<string[]> => {
  const pages: SeenPage[] = [];
  for (const steps of stage) {
    const made = await steps(site).catch((error: unknown) => {
      say(`  records not made by ${steps.name}: ${String(error).slice(0, 400)}`);
      return [];
    });
    pages.push(...made, await site('administrator').get('/boite-locale'));
  }
  return pages.flatMap(({ path, body }) => [path, ...linksIn(body)]);
});

async function inSurvey(as: Site): Promise<SeenPage[]> {
  const [lead, company] = [as('territory_lead'), as('beneficiary')];
  const survey = await createSurvey(lead);
  const [link = ''] = (
    await downloadLinks(lead, '/territoire/acteurs/selection/enquete?selection=page')
  ).values();
  await answerSurvey(company, link, { headcount: '12' });
  await askToBeListed(company, { name: 'Atelier fictif à ajouter' });
  // A mailed invitation holds the address of the page that unsubscribes.
  await saveForm(lead, '/acteurs/soitec/contacts/nouveau', { email: 'enquete@exemple.invalid' });
  const invitation = await lead.get('/territoire/contacts/selection/enquete?selection=tout&q=enquete');
  await lead.submit(invitation, invitationWords.send.fr);
  const [unsubscribe = ''] = /\/desabonnement\/[\w-]{43}/.exec((await lead.get('/boite-locale')).body) ?? [];
  return [
    await company.get(unsubscribe),
    await company.get(link),
    await lead.get(`${survey}/invitations`),
    await lead.get(`${survey}/reponses`),
    await lead.get('/territoire/a-traiter?origine=ajouts'),
  ];
}

/** A member, an event with a registration, a published annual report and a draft. */
async function inCommunity(as: Site): Promise<SeenPage[]> {
  const [lead, guest] = [as('territory_lead'), as.world.visitor()];
  const year = Number(inDays(0).slice(0, 4));
  const event = await publishEvent(lead, { day: inDays(20) });
  const registration = await guest.post(`/agenda/${event}`, {
    name: 'Ana Fictive',
    email: 'ana@exemple.invalid',
  });
  const members = await saveForm(lead, '/territoire/adherents/nouvelle', { organisation: 'Soitec' });
  await publishReport(lead, await draftReport(lead, year - 1));
  return [
    registration,
    members,
    await lead.get(`/territoire/evenements/${event}/inscrits`),
    await draftReport(lead, year),
    await lead.get('/territoire/rapports'),
  ];
}

/** An application to a call held elsewhere. */
async function externalCall(as: Site): Promise<SeenPage[]> {
  const [lead, path] = [as('territory_lead'), '/candidatures/externes/nouveau'];
  const { fields } = (await lead.get(path)).form(externalWords.create.fr);
  const call = { title: 'Dossier fictif', callName: 'Appel fictif', questions: 'Votre projet ?' };
  const body = new FormData();
  for (const [name, value] of Object.entries({ ...fields, ...call }))
    if (name !== 'files') body.set(name, value);
  const created = await lead.raw(path, { method: 'POST', body });
  return [await lead.get(created.headers.get('location') ?? '')];
}

async function inRegister(as: Site): Promise<SeenPage[]> {
  const [lead, company] = [as('territory_lead'), as('beneficiary')];
  const names = Array.from({ length: 100 }, (_one, rank) => `Atelier fictif ${rank}`);
  const claimed = await openLink(company, 'minalogic', 'contact@minalogic.com');
  await company.submit(claimed, 'Demander le retrait de l’annuaire', { Pourquoi: 'Essai' });
  const facts = await company.get(`${(await openLink(company, 'soitec', 'contact@soitec.com')).path}/faits`);
  await company.submit(facts, 'Envoyer la demande', { Date: '2025-06', Montant: '4 M€' });
  return [
    await openLink(company, 'minalogic', 'direction@minalogic.com'),
    await lead.post('/acteurs/soitec/contacts/nouveau', { name: 'Contact fictif', once: randomUUID() }),
    await lead.post('/acteurs/soitec/notes/nouvelle', {
      body: 'Essai',
      notedOn: inDays(0),
      once: randomUUID(),
    }),
    await batchPreview(lead),
    await lead.get('/territoire/a-traiter?origine=corrections'),
    await lead.get('/territoire/liens-personnels'),
    await lead.get('/acteurs/faits-entreprises'),
    await lead.get('/repertoire?q=atelier'),
    await judgeList(lead, `Nom\n${names.join('\n')}\n`),
    await sendFacts(lead, 'Entreprise;Date;Montant\nSoitec;2024;5000\n'),
    await lead.post('/vues/nouvelle', { nameFr: 'Tous', picture: 'list', query: '', once: randomUUID() }),
    await lead.post('/donnees/registre', {}),
    await mergeProfiles(lead, ['minatec', 'minatec-entreprises'], 'Minatec'),
  ];
}

/** A column and a kind of the territory's own. */
async function ownWords(as: Site): Promise<SeenPage[]> {
  const lead = as('territory_lead');
  return [
    await saveForm(lead, '/territoire/colonnes/nouvelle', { nameFr: 'Surface', type: 'text' }),
    await saveForm(lead, '/territoire/taxonomie/types/nouveau', { nameFr: 'Deeptech', kind: 'startup' }),
  ];
}

/** A second territory lists a company under a SIREN that the first has too, and the programme selects among both. */
async function sharedSiren(as: Site): Promise<SeenPage[]> {
  const other = as.world.visitor();
  await joinNew(as, other, { name: 'Littoral fictif', kind: 'territory' }, 'territory_lead');
  for (const [lead, name] of [
    [as('territory_lead'), 'Alpha fictive'],
    [other, 'Océane fictive'],
  ] as const)
    await confirmImport(lead, await judgeList(lead, `Nom;Type;SIREN\n${name};Start-up;732829320\n`));
  return [await writeRules(as('programme_office'), 'National', criteriaFields('turnover >= 5 M€'))];
}

/** The vote of a council that does not use Totem. */
async function outsideVote(as: Site): Promise<SeenPage[]> {
  const [lead, path] = [as('territory_lead'), `${rehearsalFile}/dossier/deliberations`];
  const { fields } = (await lead.get(path)).form(outsideVoteWords.save.fr);
  const vote = {
    assembly: 'Conseil fictif',
    date: inDays(-9),
    number: 'D-1',
    object: 'Soutien',
    outcome: 'adopted',
  };
  const body = new FormData();
  for (const [name, value] of Object.entries({ ...fields, ...vote })) body.set(name, value);
  body.set('files', new File(['%PDF-1.7\n%%EOF\n'], 'deliberation.pdf'));
  await (await lead.raw(path, { method: 'POST', body })).arrayBuffer();
  return [await lead.get(path)];
}

/** One sitting stays a draft, and one is convened as urgent. */
async function inCouncil(as: Site): Promise<SeenPage[]> {
  const clerk = as('council_secretariat');
  const plan: PlanTyped = { day: inDays(3), notice: 'urgent', reason: 'Une échéance.' };
  const [draft, convened] = [await draftSitting(clerk, plan), await draftSitting(clerk, plan)];
  const items = [await addItem(clerk, draft, 'Budget'), await addItem(clerk, convened, 'Budget')];
  const sent = await convene(clerk, convened);
  const [personal = ''] = await personalLinks(clerk);
  return [...items, sent, await clerk.get(personal)];
}

/** The rehearsal sitting, voted by a quorum, closed, with settled minutes. */
async function heldSitting(as: Site): Promise<SeenPage[]> {
  const play = await rehearsal(as.world);
  const { secretariat: clerk, base } = play;
  await play.arrive(1, 124);
  await play.press('Ouvrir la séance');
  await clerk.submit(await clerk.get(`${base}/secretaires`), 'Nommer les secrétaires', {
    'Secrétaire de séance': '12',
  });
  await play.press('Ouvrir le point 2');
  await play.press('Mettre aux voix le point 2');
  await play.vote(seatsFrom(1, 63), 'for');
  await play.press('Clore le scrutin du point 2');
  await play.press('Proclamer le résultat du point 2');
  await play.press('Lever la séance');
  await clerk.submit(await clerk.get(`${base}/proces-verbal/points/2`), 'Enregistrer', {
    'Rapport au vu duquel': 'Rapport n° 2',
    'Teneur des discussions': 'Le rapporteur présente le projet.',
  });
  const settled = await clerk.submit(await clerk.get(`${base}/proces-verbal`), 'Arrêter le projet');
  return [
    settled,
    await clerk.get(base),
    await clerk.get('/conseil/echeances'),
    await clerk.get(`${base}/extraits`),
    await clerk.get(`${base}/rectificatifs`),
  ];
}

/** A second rehearsal adopts the minutes that an earlier stage settled. Unsigned, they can still be corrected. */
async function adoptedMinutes(as: Site): Promise<SeenPage[]> {
  const { secretariat: clerk, base } = await rehearsal(as.world);
  const desk = await clerk.submit(await clerk.get('/conseil/seances'), 'Lancer une nouvelle séance d’essai');
  const [, adopting = ''] = /seances\/([^/]+)/.exec(desk.path) ?? [];
  const next = await rehearsal(as.world, adopting);
  await next.arrive(1, 63);
  await next.press('Ouvrir la séance');
  await next.press('Lever la séance');
  const { action, fields } = (await clerk.get(`${base}/proces-verbal/approbation`)).form(
    'Enregistrer l’adoption',
  );
  await clerk.post(action, { ...fields, adopting });
  return [await clerk.get(`${base}/proces-verbal`)];
}

async function inLabel(as: Site): Promise<SeenPage[]> {
  const [office, lead] = [as('programme_office'), as('territory_lead')];
  await signLetter(lead, (await inviteLetter(as.world)).link);
  const { link } = await inviteLetter(as.world, 'Structure 2 (fictive)');
  const reading = await lead.submit(
    await lead.get(`${rehearsalFile}/dossier/equipe`),
    'Envoyer un lien en lecture seule',
    {
      Destinataire: 'Relecture',
      'Adresse électronique': 'relecture@exemple.invalid',
    },
  );
  const names = { 'Nom en français': 'Essai', 'Nom en anglais': 'Trial' };
  const draft = await office.submit(await office.get('/appels/brouillons'), 'Ouvrir le brouillon', names);
  const visit = await withVisit(as.world, inDays(10));
  const request = await office.submit(await office.get(`${rehearsalDesk}/demandes`), 'Envoyer la demande', {
    'À propos de': 'projet',
    'Type de demande': 'outdated',
    'Message à l’équipe': 'Les axes ont changé.',
    'Date limite de réponse': inDays(7),
  });
  await office.post(`${rehearsalDesk}/notes`, { note: 'Essai' });
  await fills(office, `${rehearsalDesk}/dispenses`, { item: 'totem', reason: 'Essai', basis: 'Acte 1' });
  const desk = [await office.get(rehearsalDesk), await office.get(`${rehearsalDesk}/dispenses`)];
  const seen = [link, letters, visit.team].map((path) => lead.get(path));
  const decision = await office.get(`/decisions/${dossierSlug(2)}`);
  return [draft, reading, visit.page, request, decision, ...desk, ...(await Promise.all(seen))];
}

/** The rehearsal candidature is proposed, put on the example's session and given to its experts. */
async function beforeJury(as: Site): Promise<SeenPage[]> {
  const [office, expert] = [as('programme_office'), as('expert')];
  const request = await office.get(linkTo(await office.get(`${rehearsalDesk}/demandes`), 'Demande 1'));
  await office.submit(request, 'Clore', { Comment: 'withdrawn' });
  await office.submit(
    await office.get(linkTo(await office.get(siteVisits), 'Visite du')),
    'Annuler la visite',
  );
  await office.submit(await office.get(`${rehearsalDesk}/presentation`), 'Présenter ce dossier au comité');
  await place(office, dossierSlug(1));
  await seat(as.world, office, 1, 2);
  await entrust(office);
  const review = linkTo(await expert.get('/expertise'), 'Digital Grenoble (essai)');
  return [await expert.get(review), await office.get(`${session}/avis/${dossierSlug(1)}`)];
}

/** A call that wants a summary before a full file, and the summary of the example's team. */
async function summaryFirst(as: Site): Promise<SeenPage[]> {
  const [office, lead] = [as('programme_office'), as('territory_lead')];
  const model = (await office.get('/appels/nouveau?depuis=french-tech-2014')).form('Vérifier');
  const call = JSON.parse(model.fields['file'] ?? '') as { parameters: object };
  const file = {
    ...call,
    slug: 'synthese',
    version: 1,
    parameters: { ...call.parameters, summaryFirst: true },
  };
  await office.post('/appels/nouveau', { file: JSON.stringify(file), act: 'publish', once: randomUUID() });
  const { action, fields } = (await lead.get('/candidatures/nouvelle?appel=synthese')).form(
    'Déposer la synthèse',
  );
  for (const name of Object.keys(fields)) if (name.startsWith('reason-')) fields[name] = 'Introuvable';
  const typed = { titleFr: 'Synthèse', titleEn: 'Summary', territory: '38185', summary: 'Une ville.' };
  return [await lead.post(action, { ...fields, ...typed })];
}

async function inFunding(as: Site): Promise<SeenPage[]> {
  const [manager, operator] = [as('fund_manager'), as('operator')];
  const approve = async (): Promise<SeenPage> => {
    const label = 'Approuver l’ordre';
    const page = await operator.get(linkTo(await operator.get('/financements/paiements'), label));
    const { action, fields } = page.form(label);
    return operator.post(action, { ...fields, unsigned: 'yes' });
  };
  await press(manager, 'Préparer l’ordre');
  await approve();
  const file = await press(manager, 'Créer le fichier de virements');
  await press(manager, 'Préparer l’ordre');
  await approve();
  await press(manager, 'Préparer l’ordre');
  const lines = Array.from({ length: 100 }, (_one, rank) => ({ cents: BigInt(-1000 - rank) }));
  const statement = await upload(operator, camt053({ iban: rehearsalIbans[0], day: inDays(0), lines }));
  const lists = ['/financements/paiements', '/financements/appels/premiers-tickets-repetition'];
  const seen = [manager, operator].flatMap((who) => lists.map((path) => who.get(path)));
  return [file, statement, ...(await Promise.all(seen)), await as('beneficiary').get('/mon-espace')];
}

/** An investment committee, convened on one proposal. */
async function fundCommittee(as: Site): Promise<SeenPage[]> {
  const [manager, operator] = [as('fund_manager'), as('operator')];
  const terms = (await manager.get(`/financements/dossiers/${proposed}/proposition`)).form(
    'Proposer des conditions',
  );
  await manager.post(terms.action, {
    ...{
      ...terms.fields,
      met0: 'yes',
      met1: 'yes',
      stake: '20',
      seat: 'Censeur',
      finalReportOn: inDays(700),
    },
    ...{ 'tranche-1-amount': '100 000', 'tranche-1-day': inDays(60), 'tranche-1-condition': 'Bail signé' },
  });
  await operator.submit(await operator.get(`${committee}/constitution`), 'Constituer le comité');
  const { action, fields } = (await manager.get(`${committee}/seance`)).form('Inscrire à l’ordre du jour');
  await manager.post(action, { ...fields, day: inDays(8), place: 'Salle 1' });
  const convocation = await manager.get(linkTo(await manager.get(committee), 'Convoquer le comité'));
  await manager.submit(convocation, 'Convoquer le comité');
  // The minutes are linked only once the sitting is closed, eight days from now.
  const desk = await manager.get(convocation.path.replace(/convocation$/, 'secretariat'));
  const id = desk.root.querySelector('body')?.getAttribute('data-live')?.split('/').at(-1);
  return [await operator.get(`${committee}/seances/${id}`)];
}

/** Passkeys that wait for approval, a change of address, a sign-in link, and the clerk of a new organisation. */
async function inAccounts(as: Site): Promise<SeenPage[]> {
  const [administrator, auditor, clerk] = [as('administrator'), as('auditor'), as('new_clerk')];
  for (const holder of [administrator, auditor]) await addKey(holder, 'Téléphone', as.url);
  await auditor.submit(await auditor.get('/mon-compte'), 'Enregistrer', {
    'Adresse électronique': 'nouvelle@exemple.invalid',
  });
  await joinNew(as, clerk, { name: 'Conseil fictif', kind: 'council' }, 'council_secretariat');
  await as.world.visitor().post('/connexion', { email: clerkEmail });
  // Paused, so that nothing is sent.
  const office = as('programme_office');
  const { path } = await addEndpoint(office, 'https://exemple.invalid/totem', ['cohort']);
  const webhook = await office.post(`${path}/pause`, { once: randomUUID() });
  return [await administrator.get(ownKeys), await administrator.get(allKeys), webhook];
}

const clerkEmail = 'council-secretariat@exemple.invalid';

/** Gives the example's clerk this role in a new organisation, and signs `visitor` in under it. */
async function joinNew(
  as: Site,
  visitor: Visitor,
  created: { name: string; kind: string },
  role: string,
): Promise<void> {
  const [administrator, { name }] = [as('administrator'), created];
  await administrator.post('/mandats/organisation', created);
  const page = await administrator.get('/mandats/nouveau');
  const option = page.root.querySelectorAll('#f-organisation option').find((one) => one.text === name);
  const { action, fields } = page.form('Envoyer l’invitation');
  const organisation = option?.getAttribute('value') ?? '';
  await administrator.post(action, { ...fields, organisation, email: clerkEmail, name, role });
  await visitor.post('/entrer-comme', { mandate: exampleId('mandate/council-secretariat') });
  const forms = (await visitor.get('/mon-espace')).root.querySelectorAll('form[action="/mandat"]');
  const own = forms.find((one) => one.text.includes(name));
  await visitor.post('/mandat', {
    mandate: own?.querySelector('[name=mandate]')?.getAttribute('value') ?? '',
  });
}

/** A post with an image, and a source of the programme's own figures. */
async function onSite(as: Site): Promise<SeenPage[]> {
  const [lead, office] = [as('territory_lead'), as('programme_office')];
  const post = await lead.submit(await lead.get('/actualites/nouvelle'), 'Publier', {
    'Titre en français': 'Forum',
    'Texte en français': 'Un forum.',
  });
  await addImage(lead, `${post.path}/images`);
  const editor = await addPage(lead, { titleFr: 'Équipe', placement: 'footer' }, 'Une équipe.');
  await publishPage(lead, editor);
  const ownPage = await lead.get('/pages/equipe');
  const images = [
    await addImage(lead, '/territoire/pages/accueil/images/partners'),
    await addImage(office, '/site/pages/programme/images/en-tete'),
  ];
  const source = await office.submit(
    await office.get('/programme/chiffres/sources/nouvelle'),
    'Enregistrer',
    {
      Titre: 'Bilan',
      'Adresse web': 'https://example.org/bilan',
    },
  );
  return [await lead.get(post.path), ownPage, await lead.get(editor), source, ...images];
}

async function addImage(writer: Visitor, path: string): Promise<SeenPage> {
  const image = sharp({ create: { width: 800, height: 600, channels: 3, background: 'teal' } });
  const body = new FormData();
  body.set('files', new File([await image.png().toBuffer()], 'salle.png'));
  body.set('altFr', 'Une salle');
  await (await writer.raw(path, { method: 'POST', body })).arrayBuffer();
  return writer.get(path);
}
