// Each field that a team fills, with its marked value and its readers.
import { pictureFile } from '../../../harness/rich-answer-steps.ts';
import { signedPdf } from '../../../harness/support-steps.ts';
import { type MarkedForm, marked, unmarked } from '../marks.ts';
import {
  compared,
  councilPledge,
  examiners,
  examinersAnd,
  keyFigure,
  mission,
  only,
  pledge,
  type Reader,
  seat,
  seatHolder,
  teamOnly,
} from './audiences.ts';

const dossier = '/candidatures/:slug/dossier';
export const council = 'Pays de Valbrune';
export const building = 'Halle Zéphyr';

function pdfNamed(name: string): File {
  return new File([signedPdf(name)], name);
}

const citation = only(
  [],
  'A source is cited by its publisher, French title and address, beside the figure’s own date.',
);

const onSlide = only(['slides'], 'It is written for the talk.');

export const forms = {
  opening: {
    route: '/candidatures/nouvelle',
    fields: {
      titleFr: marked('Cap Albatros', examinersAnd('council', 'slides', 'committee', 'decision', 'mission')),
      titleEn: marked('Cape Petrel', examinersAnd('committee', 'actMail', 'mission')),
      carrier: marked('Association Bruyère', examinersAnd('council', 'slides', 'committee', 'act')),
      variant: marked(
        'capitale',
        examinersAnd('council', 'slides', 'committee', 'decision', 'mission'),
        /(?<!porte la |the )Capitale/,
      ),
      territory: marked('80021', compared, /Amiens|\b80021\b/),
      aboutFr: marked('Présentation Cormoran', compared),
      aboutEn: marked('About Puffin', compared),
    },
  },
  cover: {
    route: `${dossier}/couverture`,
    fields: {
      files: unmarked('A picture has no text. Its credit is printed with it.', await pictureFile()),
      altFr: unmarked('A PDF’s alternative texts are not in its text.', 'Le port'),
      altEn: unmarked('A PDF’s alternative texts are not in its text.', 'The port'),
      credit: marked(
        'Studio Dauphin',
        only(
          ['filed', 'officePage', 'expertPdf', 'expertZip', 'slides'],
          'Only the filed version, its files and the slides have a cover.',
        ),
      ),
    },
  },
  answer: {
    route: `${dossier}/questions/:key`,
    fields: {
      text: marked('Réponse Églantine', examiners),
      ready: unmarked('It tells the team that the answer is finished.', true),
    },
  },
  blankAnswer: {
    route: `${dossier}/questions/:key`,
    fields: { reason: marked('Raison Fougère', examiners) },
  },
  comment: {
    route: `${dossier}/questions/:key/commentaires`,
    fields: { said: marked('Commentaire Genêt', teamOnly) },
  },
  questionnaire: {
    route: `${dossier}/questionnaire`,
    fields: {
      reply1: marked('Devise Hermine', examiners),
      reply2: marked('18 642', compared),
      reply3: marked(
        'hermine@exemple.invalid',
        only(['office', 'filed'], 'Only the office reads contact details.'),
      ),
    },
  },
  figure: {
    route: `${dossier}/chiffres/:key`,
    fields: {
      value: marked('41 273', keyFigure),
      precision: marked('more_than', keyFigure, 'plus de 41 273'),
      asOf: marked('2024-03', keyFigure, 'mars 2024'),
      perimeterFr: marked('Bassin Iris', keyFigure),
      perimeterEn: marked('Otter basin', compared),
      ownUnitFr: marked('échoppes', keyFigure),
      ownUnitEn: marked('stalls', compared),
      sourceTitleFr: marked('Enquête Jonquille', keyFigure),
      sourceTitleEn: marked('Badger survey', citation),
      sourcePublisher: marked('Institut Kermès', keyFigure),
      sourceUrl: marked('https://lilas.invalid/', examinersAnd('council')),
      sourcePublished: marked('2025-02', citation, 'février 2025'),
      mark: marked('P', examiners, /Jonquille rapporté|acteurs\. Chiffre rapporté/),
      standing: marked(
        'minority',
        only([], 'It ranks competing values. A dossier gives only the one that the team chose.'),
        'minorité de sources',
      ),
      noteFr: marked('Remarque Myrtille', examiners),
      noteEn: marked('Heron remark', examiners),
      aboveHundred: unmarked('It lifts a check on the value.'),
    },
  },
  figureInWords: {
    route: `${dossier}/chiffres/:key`,
    fields: {
      valueTextFr: marked('Quelques Narcisses', compared),
      valueTextEn: marked('Several Wrens', compared),
      sourceTitleFr: marked('Bilan Olivier', compared),
      source: unmarked('It reuses a source that is already entered.'),
      dateUnknown: unmarked('It allows an empty date.', true),
    },
  },
  blankFigure: {
    route: `${dossier}/chiffres`,
    fields: {
      ...Object.fromEntries(
        ['figure', 'value', 'date', 'source', 'reason'].flatMap((cell) =>
          ['acteurs', 'emplois', 'brevets'].map((key) => [
            `${cell}-${key}`,
            unmarked('It enters what a figure’s own form enters: see grid.story.test.ts.'),
          ]),
        ),
      ),
      'figure-brevets': unmarked('It chooses between a figure and a reason.', 'none'),
      'reason-brevets': marked('Raison Pervenche', compared),
    },
  },
  document: { route: `${dossier}/pieces`, fields: { file: marked(pdfNamed('quenouille.pdf'), examiners) } },
  missingDocument: {
    route: `${dossier}/pieces/absences`,
    fields: { 'reason-budget': marked('Raison Romarin', examiners) },
  },
  governance: {
    route: `${dossier}/gouvernance`,
    fields: {
      'college-0': marked('Collège Sureau', seat),
      'holder-0': marked('academic', seat, /recherche ou enseignement/i),
      'capacity-0': marked('Doyenne Tilleul', seat),
      'name-0': marked('Ursule Verveine', seatHolder),
      'byRight-0': marked('oui', seat, /Tilleul.{0,60}de droit/),
      'presides-0': marked(true, seat, /Tilleul.{0,40}préside/i),
      'seats-0': unmarked('A named member has one seat. The next row marks this field.', '1'),
      'college-1': marked('Collège Aubépine', seat),
      'seats-1': marked('37', compared, /dirigeants de start-?up\.\D{0,20}37\b/),
      'laureates-1': marked('23', compared, /lauréat du programme\.\D{0,20}23\b/),
      legalPerson: marked('non', compared, /porte la Capitale\. non respectée/i),
      fullTimeStaff: marked('17,5', compared, '17,5 ETP'),
      startups: marked('7 319', compared),
      champions: marked('1 487', compared),
      memberHours: marked('13,5', compared, '13,5 h'),
      presidentHours: marked('29,5', compared, '29,5 h'),
    },
  },
  councilPledge: {
    route: `${dossier}/engagements`,
    fields: {
      wording: marked('Prêter le Belvédère', councilPledge),
      wording_en: marked('Lend the Lookout', pledge),
      owner: marked(
        council,
        only(
          ['office', 'filed', 'expert', 'committee', 'mission', 'slides'],
          'Its own papers call it « l’assemblée ». The decision lists no pledge.',
        ),
      ),
      kind: marked('in_kind', councilPledge, /Belvédère.{0,150}en nature/),
      amount: marked('52 817', councilPledge),
      due: marked('2028-04', councilPledge, 'avril 2028'),
    },
  },
  target: {
    route: `${dossier}/engagements`,
    fields: {
      wording: marked('Objectif Camélia', pledge),
      owner: marked('Club Dahlia', pledge),
      kind: unmarked('Only a result has a target.', 'result'),
      target_indicator: marked('emplois', pledge, '63 941 (emplois)'),
      target_value: marked('63 941', examinersAnd('committee', 'mission', 'council')),
    },
  },
  invitation: {
    route: `${dossier}/lettres`,
    fields: {
      structure: marked('Atelier Érable', only([], 'An organisation that has not signed is no supporter.')),
      email: marked('erable@exemple.invalid', teamOnly),
      message: marked('Message Frêne', teamOnly),
      lang: unmarked('It chooses the invitation’s language.'),
      actor: unmarked('It links the letter to a page of the directory.'),
    },
  },
  letter: {
    route: `${dossier}/lettres/ajout`,
    fields: {
      structure: marked('Banque Glycine', examinersAnd('council', 'slides', 'committee', 'mission')),
      name: marked('Hortense Jasmin', examiners),
      capacity: marked('Gérante Lavande', examiners),
      email: marked('glycine@exemple.invalid', teamOnly),
      copy: unmarked('It sends the signatory a copy.'),
      listed: unmarked('It allows the organisation’s name in public.', true),
      promise: unmarked('Money is shown by its amount.', 'cash'),
      promise_wording: marked('Doter le fonds Mimosa', pledge),
      promise_amount: marked('74 359', pledge),
      due: marked('2029-05', pledge, 'mai 2029'),
      files: marked(
        pdfNamed('noisetier.pdf'),
        only(
          ['filedZip', 'expertZip'],
          'A signed letter is a file of its own, under the organisation’s name.',
        ),
      ),
    },
  },
  note: {
    route: `${dossier}/notes`,
    fields: {
      council: unmarked('It is the owner of the council’s pledge, which is marked.', council),
      project: marked('Projet Orchidée', only(['council'])),
      'pledges-1-wording': marked('Financer le salon Pivoine', councilPledge),
      'pledges-1-kind': unmarked('Money is shown by its amount.', 'cash'),
      'pledges-1-amount': marked('85 463', councilPledge),
      'pledges-1-due': marked('2030-06', councilPledge, 'juin 2030'),
    },
  },
  slide: {
    route: `${dossier}/presentation/ajout`,
    fields: {
      title: marked('Ambition Magnolia', onSlide),
      'figures-1-value': marked('96 571', onSlide),
      'figures-1-label': marked('ateliers Capucine', onSlide),
      shows: unmarked('It chooses what the slide shows.'),
      table: unmarked('A slide shows figures or a table: see talk.story.test.ts.'),
      files: unmarked('A picture has no text.'),
      alt: unmarked('A PDF’s alternative texts are not in its text.'),
      text: marked('Texte Primevère', onSlide),
      source: marked('Étude Anémone', onSlide),
      minutes: unmarked('Only the team’s page adds up the time.'),
      notes: marked('Aparté Coquelicot', only(['talkPptx'], 'Only the speaker reads the notes.')),
    },
  },
  outsideVote: {
    route: `${dossier}/deliberations`,
    fields: {
      assembly: marked('Commune de Roseval', pledge),
      date: marked('2026-09-17', pledge, '17 septembre 2026'),
      number: marked('DEL77Z', pledge),
      object: marked('Soutien Sauge', compared),
      outcome: marked('adopted', compared, /Sauge.{0,120}adoptée/i),
      for: marked('61', compared, /pour ?: 61/),
      against: marked('19', compared, /contre ?: 19/),
      abstain: marked('11', compared, /abstentions ?: 11/),
      files: marked(pdfNamed('tamaris.pdf'), examiners),
    },
  },
  filing: {
    route: '/candidatures/:slug/depot',
    fields: { attests: unmarked('Nothing is filed without it.', true) },
  },
  leader: {
    route: `${dossier}/plan/equipe/:id`,
    fields: {
      title: marked('Déléguée Acacia', mission),
      line: marked('Douze ans à Genêt', teamOnly),
      status: unmarked('It chooses the words around the date.', 'filled'),
      since: marked('2026-07', mission, 'juillet 2026'),
      leads: unmarked('It puts the post on the mission’s page.', true),
      source: marked('Communiqué Bouleau', mission),
      url: marked('https://cedre.invalid/', mission),
      name: marked('Violette Yucca', mission),
      agreed: unmarked('No name is stored without it.', true),
      files: unmarked('A picture has no text.'),
    },
  },
  place: {
    route: `${dossier}/plan/equipe`,
    fields: {
      name: unmarked('Left blank, it is the profile’s.'),
      area: marked('2537', mission),
      opening: marked('2028-06', mission, 'juin 2028'),
      provider: marked('Foncière Myrtille', mission),
      building: marked('halle-zephyr', mission, building),
      alt: unmarked('It describes the picture.'),
      files: unmarked('A picture has no text.'),
    },
  },
  votes: {
    route: '/candidatures/:slug/suivi/votes',
    fields: {
      'resolution-:id': unmarked('It brings the outside vote’s marked values to the mission’s page.'),
    },
  },
} satisfies Record<string, MarkedForm<Reader>>;
