import type { Said } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { type ActionKey, stepCount, suggestedLeader } from './rules.ts';

export const storyWords = {
  title: { fr: 'Une candidature en dix minutes', en: 'One application in ten minutes' },
  lead: {
    fr: 'Grenoble demande le label. À chaque étape, vous prenez un rôle et Totem fait le travail des autres. Vous pouvez partir, puis reprendre.',
    en: 'Grenoble applies for the label. At each step you take one role, and Totem does the others’ paperwork. You can leave and come back.',
  },
  bar: { fr: 'Parcours de l’exemple', en: 'The example’s story' },
  step: {
    fr: (step: number) => `Étape ${step} sur ${stepCount}`,
    en: (step: number) => `Step ${step} of ${stepCount}`,
  },
  preparing: { fr: 'Préparation…', en: 'Preparing…' },
  see: { fr: 'Voir', en: 'View' },
  toForm: { fr: 'Aller au formulaire', en: 'Go to the form' },
  nextAbove: {
    fr: (button: string) => `Pour continuer, le bouton « ${button} » est avant le contenu de la page.`,
    en: (button: string) => `To go on, the button “${button}” is before the page’s content.`,
  },
  toLetter: { fr: 'Aller à la lettre', en: 'Go to the letter' },
  signPreview: { fr: 'Relisez la lettre, puis signez.', en: 'Read the letter over, then sign.' },
  startAgain: { fr: 'Recommencer', en: 'Start again' },
  doneForYou: { fr: 'Fait pour vous :', en: 'Done for you:' },
  willPrepare: { fr: 'Totem se charge du reste :', en: 'Totem does the rest:' },
  afterStep: {
    fr: (step: number) => `Après l’étape ${step}.`,
    en: (step: number) => `After step ${step}.`,
  },
  tooEarly: {
    fr: (name: string) => `Cette étape vient plus tard. Commencez par « ${name} ».`,
    en: (name: string) => `That step comes later. Begin with “${name}”.`,
  },
  skipped: {
    fr: 'La candidature a continué sans cette étape.',
    en: 'The application went on without this step.',
  },
  finished: { fr: 'Le parcours est terminé.', en: 'The story is complete.' },
  localTeam: {
    fr: 'L’équipe, son bâtiment et les engagements',
    en: 'The team, its building and the commitments',
  },
  otherRoles: { fr: 'Essayer les autres rôles', en: 'Try the other roles' },
  stopped: {
    fr: 'La candidature a été retirée ou refusée, ou son label a pris fin : le parcours s’arrête là.',
    en: 'The application was withdrawn or refused, or its label has ended, so the story stops here.',
  },
  absent: { fr: 'Ces données n’ont pas de parcours.', en: 'This data has no story.' },
  refused: {
    fr: (codes: string) =>
      `Cette étape n’a pas pu être préparée, car ses données ont changé hors du parcours (${codes}). Vous pouvez la faire vous-même, par « Entrer comme… ».`,
    en: (codes: string) =>
      `This step could not be prepared, because its records changed outside the story (${codes}). You can do it yourself, through “Enter as…”.`,
  },
  again: {
    fr: 'Pour le jouer depuis le début, démarrez Totem dans un nouveau dossier :',
    en: 'To play it from the beginning, start Totem in a new folder:',
  },
} as const;

export const stepTitles: readonly Said[] = [
  { fr: 'Nommer les champions', en: 'Name the champions' },
  { fr: 'Finir le dossier', en: 'Finish the application' },
  { fr: 'Signer un soutien', en: 'Sign as a supporter' },
  { fr: 'Voter au conseil', en: 'Vote as a councillor' },
  { fr: 'Déposer, noter et attribuer le label', en: 'Submit, score and grant the label' },
  { fr: 'Payer et partir à l’étranger', en: 'Pay and go abroad' },
];

interface ActionWords {
  readonly button: Said;
  readonly role: Said;
  /** What its button does for the other roles. */
  readonly prepares: Said | null;
  readonly instruction: Said;
  readonly outcome: (numbers: readonly number[]) => Said;
  /** What happened when the visitor said no, and how the story goes on. */
  readonly declined?: Said;
}

const lead: Said = { fr: 'Vous menez l’équipe de Grenoble.', en: 'You lead Grenoble’s team.' };

export const actionWords: Readonly<Record<ActionKey, ActionWords>> = {
  champions: {
    button: { fr: 'Publier les champions', en: 'Publish the champions' },
    role: lead,
    prepares: {
      fr: 'un classement des entreprises par croissance.',
      en: 'a ranking of companies by growth.',
    },
    instruction: { fr: 'Vérifiez les cinq noms, puis publiez.', en: 'Check the five names, then publish.' },
    outcome: ([count]) => ({
      fr: `Champions publiés : ${count}. Ils entrent dans le dossier.`,
      en: `Champions published: ${count}. They now appear in the application.`,
    }),
  },
  dossier: {
    button: { fr: 'Répondre à la question qui manque', en: 'Answer the missing question' },
    role: lead,
    prepares: {
      fr: 'les autres réponses, en français puis en anglais.',
      en: 'the other answers, in English and then in French.',
    },
    instruction: {
      fr: `Seule cette question est sans réponse. Répondez, cochez « Cette réponse est prête », puis choisissez « Enregistrer et continuer ». Par exemple : « ${suggestedLeader}, qui a fondé deux entreprises. »`,
      en: `Only this question has no answer. Answer it, tick “This answer is ready”, then press “Save and continue”. For example: “${suggestedLeader}, who founded two companies.”`,
    },
    outcome: () => ({
      fr: 'Votre réponse complète le dossier. Les autres questions ont déjà la leur.',
      en: 'Your answer completes the application. The other questions are already answered.',
    }),
  },
  support: {
    button: { fr: 'Signer une lettre de soutien', en: 'Sign a letter of support' },
    role: { fr: 'Vous dirigez Nivosphère, sans compte.', en: 'You run Nivosphère, and have no account.' },
    prepares: { fr: 'l’équipe vous envoie un lien personnel.', en: 'the team sends you a personal link.' },
    instruction: {
      fr: 'Inventez un nom et une fonction, puis relisez la lettre.',
      en: 'Make up a name and a job title, then preview the letter.',
    },
    outcome: ([count]) => ({
      fr: `Lettres de soutien : ${count}, dont la vôtre.`,
      en: `Letters of support: ${count}, including yours.`,
    }),
    declined: {
      fr: 'Vous avez refusé de signer. Pour continuer, l’équipe vous envoie une nouvelle demande.',
      en: 'You declined to sign. To go on, the team sends you a new request.',
    },
  },
  vote: {
    button: { fr: 'Voter au conseil', en: 'Vote in the council' },
    role: { fr: 'Vous siégez au conseil, place 7.', en: 'You are the councillor in seat 7.' },
    prepares: {
      fr: 'l’équipe envoie sa note, le secrétariat fait l’appel, la présidence ouvre le vote.',
      en: 'the team sends its note, the clerk takes attendance, the president opens the vote.',
    },
    instruction: {
      fr: 'La délibération soutient la candidature, finance son équipe et lui prête un bâtiment. Votez comme vous voulez.',
      en: 'The resolution, written in French, backs the application, funds its team and lends it a building. Vote as you like.',
    },
    outcome: ([yes, no, abstentions]) =>
      abstentions === undefined
        ? { fr: 'Votre vote est enregistré.', en: 'Your vote is recorded.' }
        : {
            fr: `Le conseil soutient la candidature. Pour : ${yes}, contre : ${no}, abstentions : ${abstentions}.`,
            en: `The council backs the application. For: ${yes}, against: ${no}, abstentions: ${abstentions}.`,
          },
  },
  filing: {
    button: { fr: 'Déposer le dossier', en: 'Submit the application' },
    role: lead,
    prepares: {
      fr: 'les autres élus votent, le secrétariat publie la délibération, qui rejoint le dossier.',
      en: 'the other councillors vote, and the clerk publishes the resolution, which joins the application.',
    },
    instruction: { fr: 'Cochez l’attestation, puis déposez.', en: 'Tick the declaration, then submit.' },
    outcome: () => ({
      fr: 'Le dossier est déposé : cette version ne changera plus.',
      en: 'The application is submitted, and this version can no longer change.',
    }),
  },
  score: {
    button: { fr: 'Noter le dossier', en: 'Score the application' },
    role: { fr: 'Vous êtes l’expert.', en: 'You are the expert.' },
    prepares: {
      fr: 'la direction du programme déclare le dossier complet et vous le confie ; votre avis est rédigé.',
      en: 'the office finds the application complete and assigns it to you; your review is drafted.',
    },
    instruction: {
      fr: 'Notez le premier critère, puis rendez votre avis.',
      en: 'Score the first criterion, then submit your review.',
    },
    outcome: ([average = 0]) => ({
      fr: `Le dossier obtient ${formatNumber(average, 'fr')} sur 5 en moyenne.`,
      en: `The application scores ${formatNumber(average, 'en')} out of 5 on average.`,
    }),
    declined: {
      fr: 'Vous ne notez pas le dossier : le comité se prononce sans note.',
      en: 'You are not scoring the application, so the committee goes on without a score.',
    },
  },
  decision: {
    button: { fr: 'Attribuer le label', en: 'Grant the label' },
    role: { fr: 'Vous décidez pour le ministère.', en: 'You decide for the ministry.' },
    prepares: {
      fr: 'le comité rend un avis favorable, la direction du programme rédige la décision.',
      en: 'the committee gives a favourable opinion, and the office drafts the decision.',
    },
    instruction: { fr: 'Signez la décision.', en: 'Sign the decision.' },
    outcome: () => ({ fr: 'Grenoble a le label.', en: 'Grenoble has the label.' }),
    declined: {
      fr: 'Vous avez demandé une modification. Dans l’exemple, personne ne réécrit le projet : pour continuer, la direction du programme vous présente le même.',
      en: 'You asked for a change. Nobody in the example rewrites the draft: to go on, the office sends you the same one again.',
    },
  },
  payment: {
    button: { fr: 'Payer la subvention', en: 'Pay the grant' },
    role: { fr: 'Vous tenez les comptes du fonds.', en: 'You keep the fund’s accounts.' },
    prepares: {
      fr: 'l’équipe publie ses engagements, obtient une subvention pour Tokyo et signe sa convention ; le virement est approuvé.',
      en: 'the team publishes its commitments, wins a grant for Tokyo and signs its agreement; the transfer is approved.',
    },
    instruction: {
      fr: 'Inventez une référence bancaire, puis confirmez.',
      en: 'Make up a bank reference, then confirm.',
    },
    outcome: ([cents = 0]) => ({
      fr: `${formatAmount(BigInt(cents), 'fr')} sont payés. Une page publique montre le vote, le label et l’argent.`,
      en: `${formatAmount(BigInt(cents), 'en')} is paid. One public page shows the vote, the label and the money.`,
    }),
    declined: {
      fr: 'L’ordre de paiement est annulé. Pour continuer, le fonds en prépare un autre.',
      en: 'The payment order is cancelled. To go on, the fund prepares another.',
    },
  },
  abroad: {
    button: { fr: 'Emmener les champions à Tokyo', en: 'Take the champions to Tokyo' },
    role: lead,
    prepares: null,
    instruction: {
      fr: 'Seuls les champions qui ne sont pas encore dans la délégation sont proposés. Cochez-les, puis ajoutez-les.',
      en: 'Only champions who are not yet in the delegation are listed. Tick them, then add them.',
    },
    outcome: ([count]) => ({
      fr: `${count} entreprises vont à Tokyo, dont tous vos champions.`,
      en: `${count} companies are going to Tokyo, including all your champions.`,
    }),
  },
};

export const leaderTitle: Said = { fr: 'Direction', en: 'Director' };

export const opinionWords = {
  synthesis: {
    fr: (score: string) => `Le dossier est noté ${score} sur 5 en moyenne. Le comité propose le label.`,
    en: (score: string) =>
      `The application scores ${score} out of 5 on average. The committee recommends the label.`,
  },
  departs: {
    fr: (score: string) =>
      `Le dossier n’est noté que ${score} sur 5 en moyenne. Le comité s’écarte de l’avis de l’expert et propose le label, pour que le parcours continue.`,
    en: (score: string) =>
      `The application scores only ${score} out of 5 on average. The committee departs from the expert’s view and recommends the label, so that the story can go on.`,
  },
  unscored: {
    fr: 'Aucun expert n’a noté le dossier. Le comité propose le label, pour que le parcours continue.',
    en: 'No expert scored the application. The committee recommends the label, so that the story can go on.',
  },
  lowScore: {
    fr: (score: string) => `L’expert ne donne que ${score} sur 5.`,
    en: (score: string) => `The expert gives only ${score} out of 5.`,
  },
  minutes: { fr: 'Procès-verbal fictif', en: 'Fictitious minutes' },
} as const;
