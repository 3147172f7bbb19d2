/**
 * React Aria shows and removes a field's error on `change`, which the browser sends when a press takes the focus away.
 * The error would move what is pressed from under the finger, and the click would be lost. So such a `change` is held
 * back until the press has ended.
 */
let isPressing = false;
const heldBack = new Set<EventTarget>();

function holdBack(event: Event) {
  const isTyped = (event.target as Element).matches('.field :is(textarea, input):read-write');
  if (!isPressing || !isTyped) return;
  event.stopPropagation();
  heldBack.add(event.target!);
}

function sendHeldBack() {
  const fields = [...heldBack];
  heldBack.clear();
  for (const field of fields) field.dispatchEvent(new Event('change'));
}

/** A click has its target already. It may submit a form, whose refusal a later `change` would remove. */
function release({ type }: Event) {
  isPressing = false;
  if (type === 'click') sendHeldBack();
  else setTimeout(sendHeldBack); // after the click, if one follows
}

// A finger causes the events of the mouse after it has left the screen.
for (const type of ['pointerdown', 'mousedown']) addEventListener(type, () => (isPressing = true), true);
for (const type of ['mouseup', 'click', 'pointercancel', 'dragend', 'keydown']) addEventListener(type, release, true);
addEventListener('change', holdBack, true);
