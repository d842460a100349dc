import { photoRefusals } from '#kit/fields/image.messages.ts';

/** Words of posts. */
export const siteWords = {
  posts: { fr: 'Actualités', en: 'News' },
  postsLead: { fr: 'Les annonces de l’équipe.', en: 'News from the team.' },
  subscribe: { fr: 'Recevoir nos actualités', en: 'Get our news' },
  feed: { fr: 'Flux Atom', en: 'Atom feed' },
  writeFirst: { fr: 'Rédiger la première actualité', en: 'Write the first news item' },
  noPost: { fr: 'Aucune actualité pour l’instant', en: 'No news yet' },
  noPostHint: {
    fr: 'Commencez par présenter votre projet ou votre candidature.',
    en: 'Start by introducing your project or your application.',
  },
  write: { fr: 'Écrire une actualité', en: 'Write a post' },
  titleFr: { fr: 'Titre en français', en: 'Title in French' },
  titleEn: { fr: 'Titre en anglais', en: 'Title in English' },
  bodyFr: { fr: 'Texte en français', en: 'Text in French' },
  bodyEn: { fr: 'Texte en anglais', en: 'Text in English' },
  sourceTitle: { fr: 'Source : titre', en: 'Source: title' },
  sourceUrl: { fr: 'Source : lien', en: 'Source: link' },
  paragraphs: {
    fr: 'Une adresse web écrite dans le texte devient un lien.',
    en: 'A web address in the text becomes a link.',
  },
  publish: { fr: 'Publier', en: 'Publish' },
  source: { fr: 'Source', en: 'Source' },
  publishedAt: { fr: 'Publié le', en: 'Published on' },
  corrected: { fr: 'corrigé le', en: 'corrected on' },
  happened: { fr: 'Événement du', en: 'Event date:' },
  happenedOn: { fr: 'Date de l’événement', en: 'Date of the event' },
  edit: { fr: 'Modifier l’actualité', en: 'Edit the post' },
  save: { fr: 'Enregistrer', en: 'Save' },
  unpublish: { fr: 'Dépublier', en: 'Unpublish' },
  unpublishLead: {
    fr: 'L’actualité est retirée du site et du flux d’abonnement. Votre équipe la voit encore et peut la republier.',
    en: 'The post is removed from the site and the news feed. Your team still sees it and can publish it again.',
  },
  reason: { fr: 'Motif', en: 'Reason' },
  republish: { fr: 'Republier', en: 'Publish again' },
  republishLead: {
    fr: 'L’actualité est de nouveau visible sur le site et dans le flux d’abonnement, avec le même lien.',
    en: 'The post appears again on the site and in the news feed, with the same link.',
  },
  unpublished: {
    fr: 'Cette actualité est dépubliée : seule votre équipe la voit.',
    en: 'This post is unpublished: only your team sees it.',
  },
  unpublishedPosts: {
    fr: 'Brouillons, actualités programmées ou dépubliées, visibles de votre équipe seulement',
    en: 'Drafts, scheduled and unpublished posts, visible only to your team',
  },
  english: { fr: 'Version anglaise', en: 'English version' },
  englishHint: {
    fr: 'Elle suffit : vous pouvez laisser le français vide.',
    en: 'It is enough on its own: you may leave the French blank.',
  },
  address: { fr: 'Adresse de l’actualité', en: 'Post address' },
  addressHint: {
    fr: 'Ce qui suit /actualites/ dans le lien. Si vous la changez, l’ancien lien mène toujours à l’actualité.',
    en: 'What follows /actualites/ in the link. If you change it, the old link still leads to the post.',
  },
  schedule: { fr: 'Programmer la publication', en: 'Schedule the post' },
  dateAndSource: { fr: 'Date et source', en: 'Date and source' },
  draft: { fr: 'Brouillon : seule votre équipe le voit.', en: 'Draft: only your team sees it.' },
  writtenAt: { fr: 'Écrit le', en: 'Written on' },
  publishLead: {
    fr: 'L’actualité et ses images seront publiées sur le site, maintenant ou à la date choisie.',
    en: 'The post and its images appear on the site, now or on the date that you choose.',
  },
  later: { fr: 'Publier plus tard', en: 'Publish later' },
  publishDay: { fr: 'Date de publication', en: 'Publication date' },
  publishDayHint: { fr: 'Laissez vide pour publier maintenant.', en: 'Leave blank to publish now.' },
  publishHour: { fr: 'Heure de publication', en: 'Publication time' },
  inZone: { fr: (zone: string) => `En ${zone}.`, en: (zone: string) => `In ${zone}.` },
  scheduled: {
    fr: (when: string) => `Publication programmée le ${when}. D’ici là, seule votre équipe la voit.`,
    en: (when: string) => `Scheduled for ${when}. Until then, only your team sees it.`,
  },
  held: {
    fr: (when: string) =>
      `La publication prévue le ${when} est suspendue : ce site a été restauré, copié ou déplacé. Publiez-la, ou programmez-la de nouveau une fois le site confirmé.`,
    en: (when: string) =>
      `The publication planned for ${when} is on hold: this site was restored, copied or moved. Publish it, or schedule it again once the site is confirmed.`,
  },
  heldTask: {
    fr: 'Vérifier une actualité programmée, en attente',
    en: 'Check a scheduled post that is on hold',
  },
  publishNowLead: {
    fr: 'Elles sont publiées maintenant, même si elles étaient programmées.',
    en: 'They are published now, even if they were scheduled.',
  },
  reschedule: { fr: 'Changer la date de publication', en: 'Change the publication date' },
  unschedule: { fr: 'Annuler la programmation', en: 'Cancel the scheduling' },
  unscheduleLead: { fr: 'L’actualité reste un brouillon.', en: 'The post stays a draft.' },
  delete: { fr: 'Supprimer', en: 'Delete' },
  deleteLead: {
    fr: 'Une actualité supprimée quitte le site et va dans la corbeille, d’où vous pouvez la rétablir.',
    en: 'A deleted post leaves the site and goes to the bin, from which you can restore it.',
  },
  deleted: { fr: 'Suppression effectuée.', en: 'Deleted.' },
  undo: { fr: 'Annuler la suppression', en: 'Undo the deletion' },
  restore: { fr: 'Rétablir', en: 'Restore' },
  restoreLead: {
    fr: 'Une actualité qui était publiée revient sur le site, avec le même lien.',
    en: 'A post that was published comes back on the site, with the same link.',
  },
  bin: { fr: 'Corbeille', en: 'Bin' },
  manage: { fr: 'Gérer les actualités', en: 'Manage the news' },
  count: {
    fr: (count: number) => `${count} actualité${count > 1 ? 's' : ''}`,
    en: (count: number) => `${count} post${count === 1 ? '' : 's'}`,
  },
  title: { fr: 'Titre', en: 'Title' },
  state: { fr: 'État', en: 'Status' },
  otherPosts: { fr: 'Autres actualités', en: 'More news' },
  missingPicture: {
    fr: 'Il manque ici le fichier d’une image. Les visiteurs ne voient pas ce message.',
    en: 'A picture’s file is missing here. Visitors do not see this message.',
  },
  addImage: { fr: 'Ajouter une image', en: 'Add an image' },
  addImageLead: {
    fr: 'La première image s’affiche en haut de l’actualité et dans ses aperçus. Les autres s’affichent après le texte.',
    en: 'The first image appears at the top of the post and in its previews. The others appear after the text.',
  },
  image: { fr: 'Image', en: 'Image' },
  removeImage: { fr: 'Retirer l’image', en: 'Remove the image' },
  removeImageLead: {
    fr: 'L’image est retirée de l’actualité et n’est plus accessible.',
    en: 'The image is removed from the post and can no longer be opened.',
  },
} as const;

export const postImageRefusals = {
  ...photoRefusals,
  IMAGE_ALREADY_THERE: {
    fr: 'Cette image est déjà dans l’actualité ou la page. Pour changer sa description, retirez-la puis ajoutez-la.',
    en: 'This image is already in the post or page. To change its description, remove it and add it again.',
  },
} as const;

export const stateWords = {
  draft: { fr: 'Brouillon', en: 'Draft' },
  scheduled: { fr: 'Programmée', en: 'Scheduled' },
  published: { fr: 'Publiée', en: 'Published' },
  unpublished: { fr: 'Dépubliée', en: 'Unpublished' },
  deleted: { fr: 'Supprimée', en: 'Deleted' },
} as const;

export const stateRefusals = {
  TIME_PASSED: {
    fr: 'Ce moment est passé. Choisissez-en un à venir, ou effacez la date et l’heure pour publier maintenant.',
    en: 'This time has passed. Choose a later one, or clear the date and time to publish now.',
  },
  TIME_SKIPPED: {
    fr: 'Cette heure n’existe pas ce jour-là, à cause du passage à l’heure d’été.',
    en: 'This time does not exist on that day, because the clocks go forward.',
  },
  DRAFT_WITH_DATE: {
    fr: 'Un brouillon n’a pas de date de publication. Effacez-la, ou choisissez « Publier » pour programmer l’actualité.',
    en: 'A draft has no publication date. Clear it, or choose “Publish” to schedule the post.',
  },
  ALREADY_PUBLISHED: {
    fr: 'Cette actualité a déjà été publiée.',
    en: 'This post has already been published.',
  },
  ADDRESS_REUSED: {
    fr: 'Une autre actualité a pris son adresse. Supprimez-la d’abord.',
    en: 'Another post has taken its address. Delete that one first.',
  },
} as const;
