// What a page tells the browser about a field that takes photographs.

/** The heaviest photograph that is received, whatever its field keeps. */
export const photoBytesMax = 40_000_000;

/** With `image/*` a phone offers its camera and its gallery. HEIC is not named, or an iPhone would no longer convert it. */
export const pictureAccept = 'image/*,.jfif';

/** For a PDF, or photographs of its pages. */
export const paperAccept = `application/pdf,.pdf,${pictureAccept}`;
