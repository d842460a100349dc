import { postsMax } from './rules.ts';

export const teamWords = {
  title: { fr: 'L’équipe et le lieu', en: 'The team and the building' },
  lead: {
    fr: 'Qui mènera le projet, et où. Le dossier et la présentation reprennent ce que vous saisissez ici.',
    en: 'Who will run the project, and where. The application and the talk use what you enter here.',
  },
  posts: { fr: 'Les postes', en: 'Posts' },
  noPosts: {
    fr: 'Aucun poste n’est décrit. Un intitulé suffit pour commencer.',
    en: 'There are no posts yet. A job title is enough to start.',
  },
  addPost: { fr: 'Ajouter un poste', en: 'Add a post' },
  editPost: { fr: 'Modifier le poste', en: 'Edit the post' },
  removePost: { fr: 'Supprimer le poste', en: 'Delete the post' },
  postTitle: { fr: 'Intitulé du poste', en: 'Job title' },
  line: { fr: 'En une ligne', en: 'In one line' },
  lineHint: {
    fr: 'L’expérience de la personne, ou le profil recherché. N’y écrivez pas de nom.',
    en: 'The person’s experience, or who you are looking for. Leave names out.',
  },
  status: { fr: 'Situation', en: 'Status' },
  filled: { fr: 'Pourvu', en: 'Filled' },
  vacant: { fr: 'À recruter', en: 'To be recruited' },
  since: { fr: 'Prise de poste, passée ou prévue', en: 'Start date, past or planned' },
  leads: { fr: 'Dirige l’équipe', en: 'Leads the team' },
  leadsHint: {
    fr: 'La page de suivi donne ce poste, sa date et le nom saisi. Elle est publique dès que la candidature l’est.',
    en: 'The progress page gives this post, its date and the name entered. It is public as soon as the application is.',
  },
  holder: { fr: 'La personne', en: 'The person' },
  name: { fr: 'Nom', en: 'Name' },
  nameHint: {
    fr: 'Effacer le nom, ou saisir celui d’une autre personne, retire aussi le portrait.',
    en: 'Clearing the name, or entering somebody else’s, also removes the portrait.',
  },
  agreed: {
    fr: 'La personne accepte que son nom et son portrait figurent dans la candidature',
    en: 'The person agrees to their name and portrait appearing in the application',
  },
  agreedHint: {
    fr: 'À cocher pour un nouveau nom ou un nouveau portrait. Ils peuvent être publiés, ou montrés à un conseil. Une version déposée ne les contient pas.',
    en: 'Needed for a new name or portrait. They may be published, or shown to a council. A submitted version leaves them out.',
  },
  portrait: { fr: 'Portrait', en: 'Portrait' },
  removePortrait: { fr: 'Retirer le portrait', en: 'Remove the portrait' },
  board: { fr: 'L’instance de pilotage', en: 'The board' },
  boardLink: { fr: 'Composer les sièges dans la gouvernance', en: 'Set out its seats under governance' },
  place: { fr: 'Le lieu', en: 'The building' },
  placeName: { fr: 'Nom du lieu', en: 'Name of the building' },
  placeHint: {
    fr: 'La page de suivi le décrit publiquement une fois le label obtenu.',
    en: 'The progress page describes it in public once the label is awarded.',
  },
  area: { fr: 'Surface, en m²', en: 'Floor area, in m²' },
  opening: { fr: 'Ouverture, passée ou prévue', en: 'Opening, past or planned' },
  provider: { fr: 'Qui le met à disposition', en: 'Who provides it' },
  profile: { fr: 'Sa fiche dans l’annuaire', en: 'Its profile in the directory' },
  profileHint: {
    fr: 'La page de suivi donne cette fiche dès que la candidature est publique, avec les acteurs qui ont un lien « installé à » vers elle.',
    en: 'The progress page gives this profile as soon as the application is public, with the organisations that have a “located at” link to it.',
  },
  noProfile: { fr: 'Aucune', en: 'None' },
  addBuilding: { fr: 'Ajouter un bâtiment à l’annuaire', en: 'Add a building to the directory' },
  removePicture: { fr: 'Retirer l’image', en: 'Remove the picture' },
  savePlace: { fr: 'Enregistrer le lieu', en: 'Save the building' },
  save: { fr: 'Enregistrer', en: 'Save' },
} as const;

export const teamRefusals = {
  TOO_MANY_POSTS: {
    fr: `Un plan décrit ${postsMax} postes au plus. Regroupez ceux qui se ressemblent.`,
    en: `A plan has at most ${postsMax} posts. Group those that are alike.`,
  },
  AGREEMENT_REQUIRED: {
    fr: 'Demandez son accord à la personne et cochez cette case, ou laissez le poste sans nom ni portrait.',
    en: 'Ask the person and tick this box, or leave the post without a name or a portrait.',
  },
  PORTRAIT_WITHOUT_NAME: {
    fr: 'Saisissez le nom de la personne : il permet de retirer son portrait si elle le demande.',
    en: 'Enter the person’s name, so that their portrait can be removed if they ask.',
  },
} as const;
