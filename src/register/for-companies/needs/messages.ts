import type { Said } from '#kit/base/i18n.ts';
import { publishingRefusals } from '#register/actors/publishing/messages.ts';

export const needWords = {
  title: { fr: 'Nos besoins', en: 'Our needs' },
  lead: {
    fr: 'Dites ce que vous cherchez. Un besoin public apparaît aussitôt sur votre page et dans les filtres de l’annuaire.',
    en: 'Say what you are looking for. A public need appears at once on your page and in the directory’s filters.',
  },
  question: { fr: 'Que cherchez-vous ?', en: 'What are you looking for?' },
  teamQuestion: { fr: 'L’organisation cherche', en: 'The organisation is looking for' },
  surveyHint: {
    fr: 'Un besoin réservé à l’équipe n’est pas réaffiché ici, et reste enregistré.',
    en: 'A need for the team only is not shown here again, and stays saved.',
  },
  countries: { fr: 'Dans quels pays ?', en: 'In which countries?' },
  countriesHint: {
    fr: 'Séparés par des virgules : Allemagne, Japon.',
    en: 'Separated by commas: Germany, Japan.',
  },
  audience: { fr: 'Qui peut le voir ?', en: 'Who can see it?' },
  team: { fr: 'L’équipe du territoire seulement', en: 'The territory’s team only' },
  public: { fr: 'Tout le monde', en: 'Everybody' },
  endsOn: { fr: 'Jusqu’au', en: 'Until' },
  endsOnHint: {
    fr: 'Un courriel proposera de le prolonger deux semaines avant.',
    en: 'Two weeks before, an e-mail will offer to extend it.',
  },
  note: { fr: 'En quelques mots', en: 'In a few words' },
  amountHint: {
    fr: 'Le montant recherché, par exemple « 2 M€ en série A ». Si le besoin est public, ce texte paraît dans l’annuaire. 200 caractères au plus.',
    en: 'The amount sought, for example “€2M, Series A”. If the need is public, this text appears in the directory. Up to 200 characters.',
  },
  noteHint: {
    fr: '200 caractères au plus. Écrivez en anglais pour être lu à l’étranger.',
    en: 'Up to 200 characters.',
  },
  stage: { fr: 'Votre stade de financement', en: 'Your funding stage' },
  stageHint: {
    fr: 'Il est public. Si une levée de fonds publique va plus loin, c’est son stade qui est affiché.',
    en: 'It is public. If a public funding round goes further, the round’s stage is shown.',
  },
  save: { fr: 'Enregistrer les besoins', en: 'Save the needs' },
  edit: { fr: 'Modifier les besoins', en: 'Edit the needs' },
  add: { fr: 'Ajouter un besoin', en: 'Add a need' },
  lapsed: { fr: 'Expiré', en: 'Lapsed' },
  closed: {
    fr: 'L’activité est terminée : aucun besoin n’est affiché.',
    en: 'The organisation has closed, so no need is shown.',
  },
  notPublic: {
    fr: 'Votre entreprise n’est pas dans l’annuaire public : seule l’équipe du territoire voit vos besoins.',
    en: 'Your company is not in the public directory, so only the territory’s team sees your needs.',
  },
  lookingFor: { fr: 'En ce moment', en: 'Right now' },
  endsSoon: {
    fr: (name: string) => `Votre besoin « ${name} » expire bientôt`,
    en: (name: string) => `Your need for ${name.toLowerCase()} lapses soon`,
  },
  review: { fr: 'Prolonger ou arrêter', en: 'Extend or end' },
} as const;

export const selectedNeedWords = {
  title: { fr: 'Modifier les besoins', en: 'Edit the needs' },
  lead: {
    fr: 'Les autres besoins de ces organisations ne changent pas. L’historique du tableau permet d’annuler.',
    en: 'These organisations’ other needs do not change. You can undo this from the table’s history.',
  },
  publishable: {
    fr: 'Besoins que « Tout le monde » publiera, parmi les types cochés',
    en: 'Needs that “Everybody” will publish, among the ticked kinds',
  },
  kinds: { fr: 'Besoins', en: 'Needs' },
  change: { fr: 'Que faire ?', en: 'What to do' },
  set: { fr: 'Ajouter ou mettre à jour', en: 'Add or update' },
  remove: { fr: 'Retirer', en: 'Remove' },
  unchanged: {
    fr: 'Ne pas changer (équipe seulement pour un nouveau besoin)',
    en: 'No change (team only for a new need)',
  },
  noteHint: { fr: 'Vide, chaque besoin garde son texte.', en: 'If blank, each need keeps its text.' },
  countriesHint: {
    fr: 'Pour les partenaires. Séparés par des virgules, ils s’ajoutent aux pays déjà cités.',
    en: 'For partners. Separated by commas, they are added to the countries already named.',
  },
} as const;

export const needLinkWords = {
  title: { fr: 'Vos besoins sont-ils toujours d’actualité ?', en: 'Do you still have these needs?' },
  unknown: {
    fr: 'Ce lien n’est plus valable. Modifiez vos besoins dans « Mon entreprise », ou écrivez à l’équipe du territoire.',
    en: 'This link no longer works. Edit your needs in “My company”, or write to the territory’s team.',
  },
  none: { fr: 'Ces besoins ont été retirés.', en: 'These needs have been removed.' },
  extend: { fr: 'Prolonger de six mois', en: 'Extend by six months' },
  end: { fr: 'Arrêter maintenant', en: 'End it now' },
  subject: {
    fr: (company: string) => `${company} : vos besoins expirent bientôt`,
    en: (company: string) => `${company}: your needs lapse soon`,
  },
  body: {
    fr: (company: string, needs: string, url: string) =>
      `Voici ce que cherche ${company} :\n\n${needs}\n\nEst-ce toujours le cas ? Prolongez ou arrêtez chaque besoin d’un clic :\n${url}\n\nSans réponse, il disparaîtra après cette date. Nous ne vous relancerons pas.`,
    en: (company: string, needs: string, url: string) =>
      `${company} is looking for:\n\n${needs}\n\nIs that still so? Extend or end each need in one click:\n${url}\n\nIf you do nothing, it will disappear after that date. We will not ask again.`,
  },
} as const;

export const needRefusals = {
  ...publishingRefusals,
  END_PAST: { fr: 'Cette date est passée.', en: 'This date is in the past.' },
  END_TOO_FAR: {
    fr: 'Choisissez une date dans les deux ans. Vous pourrez prolonger ensuite.',
    en: 'Choose a date within two years. You can extend it later.',
  },
  COUNTRY_UNKNOWN: {
    fr: 'Pays non reconnu : {text}. Saisissez son nom en français ou en anglais.',
    en: 'Country not recognised: {text}. Enter its name in English or French.',
  },
  COUNTRY_REQUIRED: { fr: 'Saisissez au moins un pays.', en: 'Enter at least one country.' },
  CONTACT_IN_NOTE: {
    fr: 'Retirez l’adresse e-mail ou le numéro de téléphone : on vous contacte par une mise en relation.',
    en: 'Remove the e-mail address or phone number: people get in touch by asking for an introduction.',
  },
} as const satisfies Record<string, Said>;
