import sharp from 'sharp';

export async function pictureFile(background = '#336699') {
  const png = await sharp({ create: { width: 60, height: 40, channels: 3, background } })
    .png()
    .toBuffer();
  return new File([png], 'plan.png');
}

/** As the editor does. Answers the status, with `id` or `message`. */
export async function uploadPicture(writer, dossier, file) {
  const body = new FormData();
  body.append('file', file);
  const answer = await writer.raw(`${dossier}/dossier/images`, { method: 'POST', body });
  return { status: answer.status, ...(await answer.json()) };
}

export const cellsOn = (page) =>
  page.root.querySelectorAll('.answer-table tbody td').map((cell) => cell.text);
export const picturesOn = (page) =>
  page.root.querySelectorAll('.answer-text img').map((one) => one.getAttribute('src'));
