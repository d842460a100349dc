// From a call to a repayment, by links and by the words that docs/guides/fund.fr.md prints in bold.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { unzipSync } from 'fflate';
import { rehearsalIbans, rehearsalSirets } from '#funding/example/example.ts';
import { pdfText } from '../harness/pdf-text.ts';
import { setUpAnswers } from '../journey/site.ts';
import type { User } from '../journey/user.ts';
import { smallPdf } from './walk.ts';

/** An empty instance whose clock shows 11 January 2027. */
export interface Instance {
  setUpLink(): Promise<string>;
  signInLink(email: string): Promise<string>;
  /** The bodies of the messages to this address. */
  mail(email: string): Promise<string>;
  /** A new window in Chromium. */
  person(name: string): Promise<User>;
  /** A new window over plain HTTP, which is quicker. */
  withoutBrowser(name: string): User;
  /** Checks the page that this person is reading. */
  look(user: User, name: string): Promise<void>;
}

const guide = readFileSync(new URL('../../docs/guides/fund.fr.md', import.meta.url), 'utf8');

function bold(words: string): string {
  assert.ok(guide.includes(`**${words}**`), `the guide lacks ${words}`);
  return words;
}

const emails = {
  Opérateur: 'operateur@exemple.invalid',
  'Gestionnaire de fonds': 'gestion@exemple.invalid',
  Auditeur: 'audit@exemple.invalid',
};
const founderEmail = 'lea@exemple.invalid';
const [call, project] = ['Amorçage 2027', 'Capteurs marins'];
const pdf = (name: string) => ({ name, type: 'application/pdf', bytes: smallPdf() });

async function signIn(instance: Instance, user: User, email: string): Promise<User> {
  await user.open(await instance.signInLink(email));
  await user.submit('Me connecter');
  return user;
}

async function task(user: User, name: string): Promise<void> {
  await user.goTo(bold('Accueil'));
  await user.follow(`${name} :`);
}

/** The texts of the page's main buttons. */
function mainButtons(user: User): string[] {
  return user.root.querySelectorAll('main a.button:not([data-kind])').map((one) => one.text.trim());
}

async function download(user: User, label: string): Promise<Uint8Array> {
  const link = user.root.querySelectorAll('a').find((one) => one.text.replace(/\s+/g, ' ').trim() === label);
  assert.ok(link, `${user.name} finds no ${label} in ${user.text}`);
  const answer = await user.window.fetch(link.getAttribute('href') ?? '');
  assert.equal(answer.status, 200);
  return new Uint8Array(await answer.arrayBuffer());
}

async function publishCall(instance: Instance): Promise<void> {
  const administrator = instance.withoutBrowser('Administrator');
  await administrator.open(await instance.setUpLink());
  await administrator.submit('Créer le site', setUpAnswers);
  for (const [role, email] of Object.entries(emails)) {
    await administrator.follow('Mon espace', 'Inviter une personne');
    await administrator.submit('Envoyer l’invitation', {
      'Adresse électronique': email,
      'Prénom et nom': `${role} (fictif)`,
      [role]: true,
    });
  }
  const operator = await signIn(instance, instance.withoutBrowser('Operator'), emails.Opérateur);
  await operator.follow('Mon espace', bold('Créer un fonds'));
  await operator.submit('Créer un fonds', {
    Nom: 'Fonds d’amorçage',
    Axe: 'Communautés',
    Montant: '500 000',
    'Acte ou motif': 'Délibération 2026-40',
    [bold('Crédits de paiement')]: '300 000',
    Financeur: 'Armor Métropole (fictive)',
    SIRET: rehearsalSirets[0],
    [bold('Mode de paiement')]: 'Certificat',
  });
  const manager = await signIn(instance, instance.withoutBrowser('Manager'), emails['Gestionnaire de fonds']);
  await task(manager, 'Publier un appel');
  await manager.submit('Publier un appel', {
    Titre: call,
    'Objet de l’appel': 'Projets des communautés',
    'Dernier jour': '2027-03-31',
    Subvention: true,
    Énoncé: 'L’entreprise a moins de trois ans',
    'Nom du volet': 'Prototypes',
    'Déclaration de minimis': true,
  });
}

async function apply(instance: Instance, founder: User): Promise<void> {
  await founder.open('/');
  await founder.follow('Les financements', /^(Les a|A)ppels/, call);
  founder.sees(bold('Ce qu’il faut préparer'));
  await founder.follow(bold('Déposer une demande'));
  await founder.submit(bold('Créer un compte'), {
    'Votre nom': 'Léa (fictive)',
    'Adresse électronique': founderEmail,
    'Raison sociale': 'Ondine (fictive)',
    SIRET: rehearsalSirets[1],
  });
  await founder.open(
    /\/financements\/inscriptions\/[\w-]+/.exec(await instance.mail(founderEmail))?.[0] ?? '',
  );
  await founder.submit('Confirmer mon inscription');
  await founder.submit(bold('Déposer une demande'), {
    Territoire: 'Brest',
    Titre: project,
    Description: 'Un prototype de bouée qui mesure la qualité de l’eau.',
    'Coût total': '300 000',
    'Montant demandé': '120 000',
    'L’entreprise a moins de trois ans': 'Créée en 2025.',
    'Aides de minimis': '0',
    'J’atteste': true,
  });
  founder.sees('Votre demande est déposée');
}

async function askForDocument(manager: User, founder: User): Promise<void> {
  await manager.goTo(bold('Demandes de financement'));
  await manager.follow(project, bold('Demander un complément'));
  await manager.submit('Envoyer la demande', {
    'Complément attendu': 'Un document',
    'Message au demandeur': 'Votre extrait Kbis.',
  });
  await task(founder, bold('Répondre au gestionnaire'));
  await founder.submit('Répondre', { Fichiers: pdf('kbis.pdf') });
  await task(manager, 'Lire la réponse');
  manager.sees('kbis.pdf');
  await manager.submit('Clore');
}

async function awardAndAmend(instance: Instance, manager: User): Promise<void> {
  await manager.follow(project, bold('Proposer des conditions'));
  await manager.submit('Proposer des conditions', {
    'L’entreprise a moins de trois ans': true,
    'Tranche 1 > Montant': '12 000',
    'Tranche 1 > Prévue le': '2027-02-15',
    'Tranche 1 > Condition': 'Prototype livré',
    'Rapport final attendu le': '2027-12-31',
  });
  await manager.follow(bold('Attribuer'));
  await manager.submit('Attribuer', {
    'Référence de la décision': 'Décision 2027-01',
    Motifs: 'Le projet répond à l’appel.',
  });
  manager.sees(/Engagé ?12 000 €/);
  assert.deepEqual(mainButtons(manager), []);
  await manager.follow(bold('Préparer un avenant'));
  await instance.look(manager, 'amendment-form');
  await manager.submit('Enregistrer le projet', {
    'Tranche 1 > Montant': '120 000',
    Motifs: 'Erreur de saisie.',
  });
  assert.deepEqual(mainButtons(manager), [bold('Approuver l’avenant')]);
  await task(manager, 'Approuver l’avenant');
  await instance.look(manager, 'amendment-approval');
  await manager.submit('Approuver l’avenant', { 'Référence de la décision': 'Décision 2027-02' });
  manager.sees(/Engagé ?120 000 €/);
}

async function sign(instance: Instance, manager: User, founder: User): Promise<void> {
  assert.match(await instance.mail(founderEmail), /avenant n°\s1.*120\s000/);
  await task(founder, bold('Accepter l’attribution'));
  founder.sees('signer et joindre les deux documents');
  await instance.look(founder, 'acceptance');
  assert.match(
    pdfText(await download(founder, 'PDF, Avenant n° 1')),
    /Décision 2027-02.*12 ?000 €.*120 ?000 €/,
  );
  await founder.submit('Accepter l’attribution', {
    IBAN: rehearsalIbans[1],
    'J’accepte': true,
    'Convention signée': pdf('convention-et-avenant.pdf'),
  });
  await founder.follow(bold('Remettre un rapport'));
  await founder.submit('Remettre un rapport', {
    'Actions réalisées': 'Le prototype est livré.',
    'Dépensé depuis le début': '300 000',
    Justificatifs: pdf('factures.pdf'),
  });
  await task(manager, bold('Vérifier la convention signée'));
  await manager.submit(bold('Enregistrer la décision'), { Décision: 'Accepter' });
}

async function payByCertificate(manager: User, operator: User): Promise<void> {
  await manager.follow(bold('Examiner le rapport'));
  await manager.submit('Enregistrer la décision', {
    'Décision sur le rapport': 'Accepté',
    Motifs: 'Dépenses justifiées.',
  });
  await task(manager, bold('Préparer l’ordre'));
  await manager.submit('Préparer l’ordre');
  await task(operator, bold('Approuver l’ordre'));
  await operator.submit('Approuver l’ordre');
  await task(manager, bold('Établir le certificat'));
  await manager.submit('Établir le certificat', {
    'Nom du signataire': 'Camille (fictive)',
    'Qualité du signataire': 'La directrice des finances',
  });
  const zip = unzipSync(await download(manager, bold('Certificat et pièces (zip)')));
  const [certificate = new Uint8Array()] = Object.values(zip);
  assert.match(
    pdfText(certificate),
    /Ondine.*Avenant 1 Décision 2027-02.*à payer sur ce certificat 120 ?000 €/,
  );
  assert.match(Object.keys(zip).join(), /Lettre d’attribution.*Avenant 1.*convention-et-avenant.*factures/);
  await manager.follow(bold('Enregistrer le mandat'));
  await manager.submit('Enregistrer', { 'Numéro du mandat': '41', 'Date du mandat': '2027-01-11' });
  await manager.follow(bold('Enregistrer le paiement'));
  await manager.submit('Enregistrer', { 'Date du paiement': '2027-01-11' });
}

async function recover(instance: Instance, manager: User, founder: User): Promise<void> {
  await manager.follow(new RegExp(project), bold('Ouvrir un recouvrement'));
  await manager.submit('Ouvrir un recouvrement', {
    Montant: '20 000',
    Motifs: 'Une facture est hors du projet.',
  });
  await task(founder, bold('Envoyer vos observations'));
  await instance.look(founder, 'recovery-reply');
  assert.match(pdfText(await download(founder, 'Courrier préalable (PDF)')), /20 ?000 €.*hors du projet/);
  await founder.submit('Envoyer vos observations', {
    'Vos observations': 'Nous rembourserons en deux fois.',
  });
  await task(manager, 'Décider du recouvrement et du titre de recette (réponse reçue)');
  assert.deepEqual(mainButtons(manager), [bold('Enregistrer le titre de recette')]);
  await manager.follow('Enregistrer le titre de recette');
  await instance.look(manager, 'recovery-claim');
  await manager.submit('Enregistrer le titre de recette', {
    'Numéro du titre': 'T-2027-7',
    'Calcul du montant': '40 % de la facture de 50 000 €.',
    'Qualité du signataire': 'La directrice des finances',
  });
  await manager.follow(bold('Enregistrer un encaissement ou une perte'));
  await manager.submit('Enregistrer un encaissement', {
    Montant: '15 000',
    'Référence bancaire': 'VIR-0001',
    'Acte ou motif': 'Titre T-2027-7',
  });
  await instance.look(manager, 'award');
  await task(founder, 'Rembourser la somme demandée');
  founder.sees('Il reste 5 000 € à rembourser', 'Remboursée en partie', /Payé ?120 000 €/);
  assert.match(
    pdfText(await download(founder, 'Décision de recouvrement (PDF)')),
    /T-2027-7.*comptable public.*tribunal administratif/,
  );
}

export async function walkFunding(instance: Instance): Promise<void> {
  await publishCall(instance);
  const founder = await instance.person('Founder');
  await apply(instance, founder);
  const manager = await signIn(instance, await instance.person('Manager'), emails['Gestionnaire de fonds']);
  await askForDocument(manager, founder);
  await awardAndAmend(instance, manager);
  await sign(instance, manager, founder);
  await payByCertificate(
    manager,
    await signIn(instance, await instance.person('Operator'), emails.Opérateur),
  );
  await recover(instance, manager, founder);

  const auditor = await signIn(instance, await instance.person('Auditor'), emails.Auditeur);
  await auditor.goTo(bold('Rapports'), 'Vérification des comptes');
  auditor.sees(/Comptes intacts : \d+ écritures/);
}
