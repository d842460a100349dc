import { photoRefusals } from '#kit/fields/image.messages.ts';

/** Words of posts. */
export const siteWords = {
  posts: { fr: 'Actualités', en: 'News' },
  postsLead: { fr: 'Les annonces de l’équipe.', en: 'News from the team.' },
  feed: { fr: 'S’abonner (Atom)', en: 'Subscribe (Atom)' },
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
    fr: 'Brouillons et actualités dépubliées, visibles de votre équipe seulement',
    en: 'Drafts and unpublished posts, visible only to your team',
  },
  keepAsDraft: { fr: 'Garder en brouillon', en: 'Keep as a draft' },
  english: { fr: 'Version anglaise', en: 'English version' },
  englishHint: {
    fr: 'Elle suffit : vous pouvez laisser le français vide.',
    en: 'It is enough on its own: you may leave the French blank.',
  },
  dateAndSource: { fr: 'Date et source', en: 'Date and source' },
  draft: { fr: 'Brouillon : seule votre équipe le voit.', en: 'Draft: only your team sees it.' },
  writtenAt: { fr: 'Écrit le', en: 'Written on' },
  publishLead: {
    fr: 'L’actualité et ses images seront publiées sur le site, à la date d’aujourd’hui.',
    en: 'The post and its images appear on the site, with today’s date.',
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
