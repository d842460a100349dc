export { checkTable } from './cohorts/checks.component.tsx';
export { messageField } from './cohorts/message.component.ts';
export { ChampionPicture, pictureAddress } from './cohorts/picture.component.tsx';
