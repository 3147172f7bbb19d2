/** Choosing, uploading and arranging pictures. */
import './uploads.css';

import { type DragEvent, useEffect, useRef, useState } from 'react';

import { useTexts } from '../../texts/language';
import { Button } from '../button';
import { keepDraftFile, readDraftFile, useDraft } from '../drafts';
import { Icon } from '../icons';
import { Photo } from '../photo';
import { acceptedPictures } from '../photos/decode';
import { preparePhoto } from '../photos/prepare';
import { uploadPicture } from '../photos/upload';
import { ProblemNote, problemText } from '../problem';

interface Upload {
  /** The id of a picture that was stored before. For an added one, it begins with the time, and names its file. */
  key: string;
  /** Set when the picture is stored. */
  id?: string;
  /** Address of the prepared file in this browser, until then. */
  preview?: string;
  progress?: number;
}

/** The server deletes a picture that nothing shows, so a draft that is older sends its files again. */
const uploadLifetimeMs = 3_600_000;
const keysOf = (list: Upload[]) => list.map(({ key }) => key).join();

/**
 * A list of at most `max` pictures. Added files are prepared one after the other, while earlier ones are sent. With the
 * name of a `draft`, the list and its files outlast the page.
 */
export function useUploads(max: number, stored: string[] = [], draft?: string) {
  const t = useTexts();
  const storedList: Upload[] = stored.map((id) => ({ key: id, id }));
  const [kept, keep, discard] = useDraft(draft, storedList);
  const [list, setList] = useState(storedList);
  const [problems, setProblems] = useState<string[]>([]);
  const latest = useRef(list);
  const preparing = useRef<Promise<unknown>>(Promise.resolve());
  const queue = useRef(Promise.resolve());
  const failures = useRef(0);
  /** Empty after the page is left: uploads that still run must not change the draft of a later page. */
  const keepLatest = useRef<typeof keep>(undefined);
  useEffect(() => {
    keepLatest.current = keep;
    return () => (keepLatest.current = undefined);
  });
  function change(next: Upload[]) {
    setList((latest.current = next));
    keepLatest.current?.(next.map(({ key, id }) => ({ key, id })));
  }
  const remove = (key: string) => change(latest.current.filter((one) => one.key !== key));
  const replace = (next: Upload) => change(latest.current.map((one) => (one.key === next.key ? next : one)));

  const isListed = (key: string) => latest.current.some((one) => one.key === key);

  /** Returns undefined for a picture that was removed from the list meanwhile. */
  async function prepare(file: File, key: string) {
    if (!isListed(key)) return undefined;
    const photo = await preparePhoto(file);
    const preview = URL.createObjectURL(photo);
    replace({ key, preview, progress: 0 });
    return { photo, preview };
  }
  async function upload(name: string, key: string, prepared: ReturnType<typeof prepare>) {
    let ready: Awaited<typeof prepared>;
    try {
      ready = await prepared;
      if (!ready || !isListed(key)) return;
      const { photo, preview } = ready;
      const id = await uploadPicture(photo, (progress) => replace({ key, preview, progress }));
      if (latest.current.some((one) => one.id === id)) remove(key);
      else replace({ key, id });
    } catch (error) {
      ++failures.current;
      remove(key);
      setProblems((known) => [...known, `${name}: ${problemText(t, error as Error)}`]);
    } finally {
      if (ready) URL.revokeObjectURL(ready.preview);
    }
  }
  function enqueue(file: File, key: string) {
    const prepared = preparing.current.then(() => prepare(file, key));
    preparing.current = prepared.catch(() => {}); // `upload` reports the failure
    queue.current = queue.current.then(() => upload(file.name, key, prepared));
  }
  function add(files: File[]) {
    if (files.length === 0) return;
    if (max === 1) change([]);
    const room = max - latest.current.length;
    setProblems(files.length > room ? [t.pictures.tooMany({ max })] : []);
    for (const file of files.slice(0, room)) {
      const key = `${Date.now()}-${Math.random().toString(36).slice(2)}`;
      change([...latest.current, { key }]);
      if (draft) void keepDraftFile(key, file);
      enqueue(file, key);
    }
  }
  async function resume({ key, id }: Upload, index: number) {
    if (key === id || (id && Date.now() - parseInt(key) < uploadLifetimeMs)) return;
    const file = await readDraftFile(key).catch(() => undefined);
    if (!file) return id ? undefined : remove(key);
    replace({ key });
    enqueue(new File([file], t.pictures.nth({ number: index + 1 }), { type: file.type }), key);
  }
  // The draft differs from the list when it is opened or discarded.
  useEffect(() => {
    if (keysOf(kept) === keysOf(latest.current)) return;
    setList((latest.current = kept));
    const resumed = Promise.all(kept.map(resume));
    queue.current = queue.current.then(async () => void (await resumed));
  });
  function move(key: string, to: number) {
    const next = latest.current.filter((one) => one.key !== key);
    next.splice(to, 0, ...latest.current.filter((one) => one.key === key));
    change(next);
  }
  /** Waits for the uploads, and returns the ids in their order; undefined if one failed meanwhile. */
  async function finish(): Promise<string[] | undefined> {
    const before = failures.current;
    while (latest.current.some((one) => !one.id)) await queue.current;
    return failures.current === before ? latest.current.map((one) => one.id!) : undefined;
  }
  return { list, problems, add, remove, move, finish, clear: discard };
}
type Uploads = ReturnType<typeof useUploads>;

/** Returns the properties of an element on which files can be dropped. */
export function useFileDrop(onFiles: (files: File[]) => void) {
  const [isOver, setOver] = useState(false);
  const handle = (isDropped: boolean) => (event: DragEvent) => {
    if (!event.dataTransfer.types.includes('Files')) return;
    event.preventDefault();
    setOver(!isDropped);
    if (isDropped) onFiles([...event.dataTransfer.files]);
  };
  return {
    'data-file-over': isOver || undefined,
    onDragOver: handle(false),
    onDrop: handle(true),
    onDragLeave: () => setOver(false),
  };
}

interface FileButtonProps {
  label: string;
  onFiles: (files: File[]) => void;
  multiple?: boolean;
  isIcon?: boolean;
}

export function FileButton({ label, onFiles, multiple, isIcon }: FileButtonProps) {
  return (
    <label className={`button file-button ${isIcon ? 'round' : 'secondary'}`}>
      <Icon name="camera" />
      <span className={isIcon ? 'hidden' : undefined}>{label}</span>
      <input
        className="hidden"
        type="file"
        accept={acceptedPictures}
        multiple={multiple}
        onChange={({ target }) => {
          onFiles([...(target.files ?? [])]);
          target.value = ''; // so that the same file can be chosen again
        }}
      />
    </label>
  );
}

/** The pictures with their progress. They are reordered by dragging, or by buttons. */
export function UploadList({ uploads: { list, problems, move, remove } }: { uploads: Uploads }) {
  const t = useTexts();
  const dragged = useRef<string>(undefined);
  return (
    <>
      <ol className="uploads" hidden={list.length === 0}>
        {list.map(({ key, id, preview, progress }, index) => (
          <li
            key={key}
            draggable
            onDragStart={() => (dragged.current = key)}
            onDragEnd={() => (dragged.current = undefined)}
            onDragOver={(event) => dragged.current && event.preventDefault()}
            onDrop={() => dragged.current && move(dragged.current, index)}
          >
            <span className="picture">
              <Photo id={id} sizes="15rem" alt={t.pictures.nth({ number: index + 1 })}>
                {id ? t.pictures.unavailable : preview && <img className="photo" src={preview} alt="" />}
              </Photo>
            </span>
            {index === 0 && list.length > 1 && <strong>{t.pictures.cover}</strong>}
            {!id && <progress value={progress} aria-label={t.pictures.uploading} />}
            <div>
              {list.length > 1 && (
                <Button
                  kind="round"
                  aria-label={t.pictures.earlier({ number: index + 1 })}
                  onPress={() => move(key, (index + list.length - 1) % list.length)}
                >
                  <Icon name="back" />
                </Button>
              )}
              <Button kind="round" aria-label={t.pictures.remove({ number: index + 1 })} onPress={() => remove(key)}>
                <Icon name="close" />
              </Button>
              {list.length > 1 && (
                <Button
                  kind="round"
                  aria-label={t.pictures.later({ number: index + 1 })}
                  onPress={() => move(key, (index + 1) % list.length)}
                >
                  <Icon name="forward" />
                </Button>
              )}
            </div>
          </li>
        ))}
      </ol>
      {problems.map((text, index) => (
        <ProblemNote key={index}>{text}</ProblemNote>
      ))}
    </>
  );
}

export function PicturesField({ uploads }: { uploads: Uploads }) {
  const t = useTexts();
  return (
    <div className="drop-area" role="group" aria-label={t.pictures.title} {...useFileDrop(uploads.add)}>
      <UploadList uploads={uploads} />
      <FileButton label={t.pictures.add} onFiles={uploads.add} multiple />
      <p className="quiet">{t.pictures.hint}</p>
    </div>
  );
}
