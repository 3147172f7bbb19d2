import '../../src/styles/tokens.css';
import './manual.css';

import { startSearch } from './search';
import { startViewer } from './viewer';

startSearch(document.querySelector('[role=search]')!, document.querySelector<HTMLAnchorElement>('.home')!.href);

const viewer = document.querySelector<HTMLElement>('.viewer');
if (viewer) startViewer(viewer);

const contents = document.getElementById('_contents')!;
const current = contents.querySelector<HTMLElement>('[aria-current]');
if (current && current.offsetTop > contents.clientHeight * 0.8)
  contents.scrollTop = current.offsetTop - contents.clientHeight / 2;
